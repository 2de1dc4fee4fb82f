package io.ticketing.app.console.shell;

import io.ticketing.app.console.shell.palette.PaletteCommand;
import io.ticketing.app.console.views.keys.KeySearch;
import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.console.views.overview.OverviewViewModel;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.account.ClientBalance;
import io.ticketing.app.operations.analysis.client.ClientScope;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.client.SubjectNames;
import io.ticketing.app.operations.columns.SearchTexts;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.ProfileLink;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.clients.WholeAddress;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Supplies the places that the palette finds: keys, clients, incidents, and what a pasted link names. Use it only on the JavaFX thread. */
final class PalettePlaces {

    private static final int MAX_KEYS = 20;
    private static final int MAX_CLIENTS = 5;
    private static final int MAX_NAMES = 3;
    private static final int MAX_HOLDER_HOSTS = 5_000;
    private static final int KEYS_BEFORE_CLIENTS = 5;

    private final Texts texts = Texts.forPackageOf(PalettePlaces.class);
    private final Navigation navigation;
    private final ConsoleServices services;
    private final OverviewViewModel overview;

    /** A client that only keeps its keys sends no requests, and so is in no statistics. */
    private List<String> holderHosts = List.of();

    PalettePlaces(Navigation navigation, OverviewViewModel overview) {
        this.overview = overview;
        this.navigation = navigation;
        this.services = navigation.services();
    }

    /** Answers asynchronously, because there may be a million keys. */
    void offer(String typed, Consumer<List<PaletteCommand>> answer) {
        ProfileLink.findIn(typed)
                .ifPresentOrElse(link -> answer.accept(List.of(follow(link))), () -> search(typed, answer));
    }

    private void search(String typed, Consumer<List<PaletteCommand>> answer) {
        navigation.keys().examineThrottled(keys -> {
            List<String> hosts = keys.holderHosts().limit(MAX_HOLDER_HOSTS).toList();
            return () -> holderHosts = hosts;
        });
        navigation.keys().search(typed, MAX_KEYS, found -> answer.accept(placesFor(typed.strip(), found)));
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
        List<String> names = namesFor(typed);
        List<PaletteCommand> others =
                new ArrayList<>(names.stream().map(this::goToName).toList());
        others.addAll(clientsFor(typed));
        others.addAll(new PaletteIncidents(navigation, overview).offer(typed));
        boolean isClient = WholeAddress.of(typed).isPresent()
                || (!isExact && names.stream().anyMatch(typed::equalsIgnoreCase));
        offered.addAll(isClient ? 0 : Math.min(KEYS_BEFORE_CLIENTS, offered.size()), others);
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

    /** Returns the services and the names of tokens that contain the text, the closest first. */
    private List<String> namesFor(String typed) {
        NameTable table = services.names().table();
        String wanted = typed.toLowerCase(Locale.ROOT);
        return Stream.concat(
                        table.rows().stream().map(row -> row.service().name()),
                        knownHosts().flatMap(host -> ClientScope.namesOf(host, table)))
                .filter(name -> name.toLowerCase(Locale.ROOT).contains(wanted))
                .distinct()
                .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .limit(MAX_NAMES)
                .toList();
    }

    private PaletteCommand goToName(String name) {
        Subject.OfName client = new Subject.OfName(name);
        boolean isService = new ClientScope(client, services.names().table()).isService();
        return goTo(client, texts.text(isService ? "palette.service" : "palette.token"));
    }

    private PaletteCommand goTo(Subject.OfClient client, String note) {
        return new PaletteCommand(
                SubjectNames.name(client, services.names()),
                "",
                "",
                note,
                false,
                false,
                () -> navigation.navigateTo(client));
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
                .map(host -> goTo(new Subject.OfAddress(host), texts.text("palette.client")))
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
                        Stream.concat(newest.clients().stream().map(ClientBalance::host), holderHosts.stream())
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
