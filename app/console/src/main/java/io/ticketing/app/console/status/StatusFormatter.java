package io.ticketing.app.console.status;

import io.ticketing.app.operations.analysis.findings.Loading;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.CommitStall;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.ServerFacts;
import io.ticketing.client.ConnectionState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Formats the texts of the status bar. */
final class StatusFormatter {
    static final String SEPARATOR = "  ·  ";

    private static final long LARGE_OFFSET_MILLIS = 60_000;

    /** A healthy server reports every second. Showing an age below this one would only redraw the bar all the time. */
    private static final long FRESH_SECONDS = 2;

    private final Texts texts = Texts.forPackageOf(StatusFormatter.class);

    String age(ConsoleState state, long nowNanos) {
        if (state.facts().asOfNanos() == 0) {
            // Only a file of saved events is live without any data about its server.
            return state.target().isEmpty() || state.link().isLive() ? "" : texts.text("age.none");
        }
        long seconds = TimeUnit.NANOSECONDS.toSeconds(nowNanos - asOfNanos(state));
        return seconds < FRESH_SECONDS
                ? texts.text("age.fresh", Formats.duration(Duration.ofSeconds(FRESH_SECONDS)))
                : texts.text("age", Formats.seconds(TimeUnit.SECONDS.toNanos(seconds)));
    }

    private static long asOfNanos(ConsoleState state) {
        // A former leader keeps sending its statistics, but no longer knows what happens to the keys.
        long asOfNanos = state.facts().asOfNanos();
        return state.link() instanceof Link.NoLeader none ? Math.min(none.sinceNanos(), asOfNanos) : asOfNanos;
    }

    String loading(Loading loading) {
        return texts.text(
                loading.part() == Loading.Part.HISTORY ? "loading.history" : "loading.events", loading.share());
    }

    String loadingHint() {
        return texts.text("loading.hint");
    }

    /** Returns a few words on the most important problem that {@link #details} explains, or an empty string. */
    String warning(ConsoleState state) {
        if (CommitStall.of(state.nodes()).isPresent()) {
            return texts.text("warning.stalled");
        }
        if (state.client() instanceof ConnectionState.Waiting) {
            return texts.text("warning.reconnecting");
        }
        if (state.client() instanceof ConnectionState.Rejected) {
            return texts.text("warning.client");
        }
        return isOffsetLarge(state.facts()) ? texts.text("warning.offset") : "";
    }

    private static boolean isOffsetLarge(ServerFacts facts) {
        return Math.abs(facts.wallOffsetMillis()) > LARGE_OFFSET_MILLIS;
    }

    /** Returns the protocol, the server's connections and changes, the round-trip time and the clock offset, one on each line. */
    String details(ConsoleState state) {
        ServerFacts facts = state.facts();
        List<String> lines = new ArrayList<>(List.of(new LinkFormatter().client(state.client())));
        CommitStall.of(state.nodes())
                .ifPresent(stall -> lines.add(texts.text("stalled", Formats.seconds(stall.lastedNanos()))));
        if (facts.statisticsNanos() != 0) {
            lines.add(texts.text("connections", Formats.count(facts.figures().getConnections())));
        }
        if (state.link().isLive() && facts.asOfNanos() != 0) {
            lines.add(texts.text("changes", Formats.count(Math.round(facts.changesPerSecond()))));
        }
        if (facts.roundTripNanos() != 0) {
            lines.add(texts.text("roundtrip", Formats.duration(facts.roundTripNanos())));
            lines.add(offset(facts));
        }
        return String.join("\n", lines);
    }

    private String offset(ServerFacts facts) {
        return isOffsetLarge(facts)
                ? texts.text(
                        "offset.large",
                        Formats.duration(TimeUnit.MILLISECONDS.toNanos(Math.abs(facts.wallOffsetMillis()))))
                : texts.text("offset", Formats.offset(Duration.ofMillis(facts.wallOffsetMillis())));
    }
}
