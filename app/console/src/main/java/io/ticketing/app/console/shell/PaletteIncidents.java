package io.ticketing.app.console.shell;

import io.ticketing.app.console.shell.palette.PaletteCommand;
import io.ticketing.app.console.views.overview.OverviewSnapshot;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.clients.WholeAddress;
import io.ticketing.observer.proto.NamedHost;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the incidents of one typed text, by key, host, service and team. This class is not thread-safe. */
final class PaletteIncidents {
    private static final int MAX_FOUND = 8;

    private final Texts texts = Texts.forPackageOf(PaletteIncidents.class);
    private final Map<NamedHost, Boolean> hosts = new HashMap<>();
    private final OverviewSnapshot snapshot;
    private final IncidentRowFormatter rows;
    private final String wanted;
    private final Optional<Key> key;
    private final Optional<WholeAddress> address;

    PaletteIncidents(String typed, OverviewSnapshot snapshot) {
        this.snapshot = snapshot;
        this.rows = snapshot.rows();
        this.wanted = typed.toLowerCase(Locale.ROOT);
        this.key = Optional.of(KeyText.ofField(typed))
                .filter(name -> Key.problemOf(name).isEmpty())
                .map(Key::of);
        this.address = WholeAddress.of(typed);
    }

    /** Returns a command for each of the open and the newest incidents that match. */
    List<PaletteCommand> offer(Consumer<IncidentRecord> show) {
        return snapshot.list().incidents().stream()
                .map(IncidentList.Row::incident)
                .filter(incident -> !wanted.isEmpty() && matches(incident))
                .limit(MAX_FOUND)
                .map(incident -> new PaletteCommand(
                        texts.text("palette.found.incident", rows.subject(incident), rows.began(incident)),
                        "",
                        "",
                        Stream.of(rows.state(incident), rows.team(incident))
                                .filter(part -> !part.isEmpty())
                                .collect(Collectors.joining(" · ")),
                        false,
                        false,
                        () -> show.accept(incident)))
                .toList();
    }

    private boolean matches(IncidentRecord incident) {
        return has(incident.subject())
                || incident.key().filter(one -> has(one.text())).isPresent()
                || key.filter(incident::concerns).isPresent()
                || has(rows.teamOf(incident))
                || Stream.concat(incident.culprits().stream(), incident.sufferers().stream())
                        .anyMatch(named -> hosts.computeIfAbsent(named, this::matches));
    }

    private boolean matches(NamedHost named) {
        if (address.isPresent()) {
            return address.get().isHost(named.getHost());
        }
        Service service = snapshot.lookup().ofAddress(named.getHost()).orElse(Service.NONE);
        return Stream.of(named.getHost(), named.getService(), named.getTeam(), service.name(), service.team())
                .anyMatch(this::has);
    }

    private boolean has(String text) {
        return text.toLowerCase(Locale.ROOT).contains(wanted);
    }
}
