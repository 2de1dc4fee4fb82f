package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.console.kit.Figure;
import io.ticketing.app.operations.analysis.ClientFacts;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.protocol.KeyText;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words what a client's restart would risk. */
final class ClientFormatter {
    private static final long MINUTE_SECONDS = 60;
    private static final int MAX_NAMED = 2;
    private static final String PENDING = "…";

    private final Texts texts = Texts.forPackageOf(ClientFormatter.class);

    private final RecentCounts recent;

    ClientFormatter(RecentCounts recent) {
        this.recent = recent;
    }

    String risk(ClientFacts.Risk risk, ClientFacts facts, long nowNanos) {
        String time = risk == ClientFacts.Risk.PAUSED
                ? Formats.seconds(nowNanos - facts.usual().heldNanos().orElse(nowNanos))
                : observed(facts.usual().observedNanos());
        return texts.text("client.risk." + risk, time);
    }

    /** Returns the same figures whatever is known, so that none of them moves. */
    List<Figure> figures(Optional<ClientFacts> known, long nowNanos) {
        return List.of(
                new Figure(
                        texts.text("client.held"),
                        known.map(_ -> keys(recent.of(ClientFacts.Now::held))).orElse(PENDING),
                        known.flatMap(facts ->
                                        note("client.markers", facts.now().markers()))
                                .orElse("")),
                figure("client.awaited", known, _ -> keys(recent.of(ClientFacts.Now::awaited))),
                new Figure(
                        texts.text("client.usual"),
                        known.map(facts -> usual(facts.usual())).orElse(PENDING),
                        known.map(facts -> texts.text(
                                        "client.observed",
                                        observed(facts.usual().observedNanos())))
                                .orElse(" ")),
                figure(
                        "client.locked",
                        known,
                        facts -> facts.worstAt(nowNanos)
                                .map(row -> texts.text("client.upto", time(row, row.longestNanosAt(nowNanos))))
                                .orElseGet(() -> texts.text("client.nothing"))),
                figure(
                        "column.LOCK_OTHERS",
                        known,
                        facts -> facts.worstAt(nowNanos).isEmpty()
                                ? texts.text("client.nothing")
                                : othersCounted(facts.others())));
    }

    private Figure figure(String label, Optional<ClientFacts> known, Function<ClientFacts, String> value) {
        return new Figure(texts.text(label), known.map(value).orElse(PENDING));
    }

    private String keys(RecentCounts.Span count) {
        return texts.text("client.keys", text(count), Formats.count(count.most()));
    }

    private static String text(RecentCounts.Span count) {
        String most = Formats.count(count.most());
        return count.fewest() == count.most() ? most : String.join("–", Formats.count(count.fewest()), most);
    }

    String waiters(ClientFacts.Row row) {
        RecentCounts.Span count = recent.of(row, ClientFacts.Counts::waiters);
        return count.most() == 0 ? "" : text(count);
    }

    private static String observed(long nanos) {
        Duration time = Duration.ofNanos(nanos);
        return Formats.duration(time.truncatedTo(time.toMinutes() > 0 ? ChronoUnit.MINUTES : ChronoUnit.SECONDS));
    }

    private String usual(ClientFacts.Usual usual) {
        if (usual.share().isEmpty()) {
            return texts.text("client.usual.unknown");
        }
        return usual.heldNanos().isEmpty()
                ? texts.text("client.nothing")
                : share(usual.share().getAsDouble());
    }

    /** A share of 0 only means that no sample has met a hold. */
    String share(double share) {
        long seconds = Math.round(share * MINUTE_SECONDS);
        if (seconds == MINUTE_SECONDS) {
            return texts.text("client.share.always");
        }
        String time = Formats.duration(Duration.ofSeconds(Math.max(1, seconds)));
        return texts.text(seconds == 0 ? "client.share.rarely" : "client.share", time);
    }

    /** The rest of a lease counts down, and the length of a lease does not. */
    private static String time(ClientFacts.Row row, long nanos) {
        return nanos == row.leaseNanos() ? Formats.duration(nanos) : Formats.seconds(nanos);
    }

    String ifItDies(ClientFacts.Row row, long nowNanos) {
        if (row.is(KeyUse.MARKER)) {
            return texts.text("client.dies.marker");
        }
        if (row.lockedNanosAt(nowNanos) == 0) {
            return row.isOneLock() ? texts.text("client.expired") : "";
        }
        String time = time(row, row.lockedNanosAt(nowNanos));
        String length = row.isOneLock() ? time : texts.text("client.upto", time);
        return row.is(KeyUse.LEADER) ? texts.text("client.dies.leader", length) : length;
    }

    String role(ClientFacts.Row row) {
        RecentCounts.Span held = recent.of(row, ClientFacts.Counts::held);
        RecentCounts.Span waiting = recent.of(row, ClientFacts.Counts::waits);
        String holds = row.subject() instanceof Subject.OfKey && held.fewest() > 0
                ? texts.text(row.is(KeyUse.LEADER) ? "client.leads" : "client.holds")
                : texts.text("client.holds.several", text(held));
        boolean isOneWait = waiting.fewest() == 1 && waiting.most() == 1;
        String waits = texts.text(isOneWait ? "client.waits" : "client.waits.several", text(waiting));
        if (held.most() == 0) {
            return waiting.most() == 0 ? "" : waits;
        }
        return waiting.most() == 0 ? holds : texts.text("client.both", holds, waits);
    }

    private String othersCounted(List<String> names) {
        if (names.isEmpty()) {
            return texts.text("client.others.none");
        }
        String first = others(names.subList(0, Math.min(names.size(), MAX_NAMED)));
        return names.size() <= MAX_NAMED
                ? first
                : texts.text("client.more", first, Formats.count(names.size() - MAX_NAMED));
    }

    static String others(List<String> names) {
        return KeyText.escaped(String.join(", ", names));
    }

    /** Returns what the figures leave out, and what keeps the client from becoming free. */
    String notes(ClientFacts facts) {
        ClientFacts.Now now = facts.now();
        long led = facts.rows().stream()
                .filter(row -> row.is(KeyUse.LEADER) && row.counts().held() > 0)
                .count();
        return Stream.of(
                        note("client.note.unattributed", now.unattributed()),
                        note("client.note.leader", led),
                        note("client.note.guessed", now.guessedMarkers()),
                        note("client.note.unlisted", now.unlisted()))
                .flatMap(Optional::stream)
                .collect(Collectors.joining("\n"));
    }

    private Optional<String> note(String name, long count) {
        return count == 0 ? Optional.empty() : Optional.of(texts.text(name, Formats.count(count)));
    }
}
