package io.ticketing.app.console.shell;

import io.ticketing.app.console.shell.palette.PaletteCommand;
import io.ticketing.app.console.views.keys.KeySearch;
import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.console.views.overview.OverviewViewModel;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.account.ClientBalance;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.columns.SearchTexts;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.ProfileLink;
import io.ticketing.app.operations.state.clients.WholeAddress;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Supplies the places that the palette finds: keys, clients, incidents, and what a pasted link names. Use it only on the JavaFX thread. */
final class PalettePlaces {

    private static final int MAX_KEYS = 20;
    private static final int MAX_CLIENTS = 5;
    private static final int KEYS_BEFORE_CLIENTS = 5;

    private final Texts texts = Texts.forPackageOf(PalettePlaces.class);
    private final Navigation navigation;
    private final ConsoleServices services;
    private final OverviewViewModel overview;

    PalettePlaces(Navigation navigation, OverviewViewModel overview) {
        this.overview = overview;
        this.navigation = navigation;
        this.services = navigation.services();
    }

    /** Answers asynchronously, because there may be a million keys. */
    void offer(String typed, Consumer<List<PaletteCommand>> answer) {
        ProfileLink.findIn(typed)
                .ifPresentOrElse(
                        link -> answer.accept(List.of(follow(link))),
                        () -> navigation
                                .keys()
                                .search(typed, MAX_KEYS, found -> answer.accept(placesFor(typed.strip(), found))));
    }

    private PaletteCommand follow(String text) {
        return switch (ProfileLink.parse(text)) {
            case ProfileLink.Parsed.Link(ProfileLink link) ->
                new PaletteCommand(
                        texts.text("palette.link"),
                        "",
                        "",
                        KeyText.escaped(link.address()),
                        false,
                        false,
                        () -> services.servers().follow(text));
            case ProfileLink.Parsed.Bad(Problem problem) ->
                new PaletteCommand(texts.text("palette.link"), "", Texts.localized(problem), () -> {});
        };
    }

    private List<PaletteCommand> placesFor(String typed, KeySearch.Result found) {
        List<PaletteCommand> offered =
                new ArrayList<>(found.best().stream().map(this::goTo).toList());
        String name = KeyText.ofField(typed);
        boolean isKeyName = Key.problemOf(name).isEmpty();
        boolean isExact = isKeyName && found.best().contains(Key.of(name));
        // A service is often named like its keys, and its few clients would be lost behind twenty of those.
        List<PaletteCommand> others = new ArrayList<>(clientsFor(typed));
        others.addAll(new PaletteIncidents(navigation, overview).offer(typed));
        offered.addAll(WholeAddress.of(typed).isPresent() ? 0 : Math.min(KEYS_BEFORE_CLIENTS, offered.size()), others);
        if (isKeyName && !isExact) {
            // The name may be mistyped, so it comes last and is not called free.
            offered.add(goTo(Key.of(name), texts.text("palette.unseen")));
        }
        if (found.omitted() > 0) {
            offered.add(new PaletteCommand(
                    texts.text("palette.more", Formats.count(found.omitted())),
                    "",
                    texts.text("palette.more.hint"),
                    () -> {}));
        }
        return offered;
    }

    private List<PaletteCommand> clientsFor(String typed) {
        Optional<WholeAddress> address = WholeAddress.of(typed);
        String wanted = typed.toLowerCase(Locale.ROOT);
        List<String> hosts = knownHosts()
                .filter(host -> address.map(whole -> whole.isHost(host))
                        .orElseGet(() -> SearchTexts.ofHost(host, services.names())
                                .anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(wanted))))
                .limit(MAX_CLIENTS)
                .toList();
        return (hosts.isEmpty() ? address.map(WholeAddress::host).stream() : hosts.stream())
                .map(host -> new PaletteCommand(
                        services.names().client(host),
                        "",
                        "",
                        texts.text("palette.client"),
                        false,
                        false,
                        () -> navigation.navigateTo(new Subject.OfAddress(host))))
                .toList();
    }

    /** A client that has died sends no more requests, so only its finding may still name it. */
    private Stream<String> knownHosts() {
        InsightSnapshot newest = services.source().newest();
        return Stream.concat(
                        newest.diagnosis().active().stream()
                                .flatMap(finding -> finding.clients().stream())
                                .filter(client -> !client.address().isEmpty())
                                .map(ClientSnapshot::host),
                        newest.clients().stream()
                                .map(ClientBalance::host)
                                .filter(host -> !host.isEmpty())
                                .sorted())
                .distinct();
    }

    private PaletteCommand goTo(Key key) {
        KeysViewModel keys = navigation.keys();
        boolean isFree = keys.state().link().isLive()
                && keys.areAllKeysKnown()
                && keys.row(key).isEmpty();
        return goTo(key, isFree ? texts.text("palette.free") : "");
    }

    private PaletteCommand goTo(Key key, String note) {
        return PaletteCommand.forKey(KeyText.escaped(key), note, () -> navigation.navigateTo(new Subject.OfKey(key)));
    }
}
