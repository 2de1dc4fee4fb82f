package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.ServerFacts;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the charts of the long ranges on a worker, one at a time, and only when they would differ, which is about once a
 * minute. Use this class only on the JavaFX thread.
 */
public final class JournalChartsMaker {
    private final Texts texts = Texts.forPackageOf(JournalChartsMaker.class);
    private final Supplier<Optional<ConsoleState>> live;
    private final Executor worker;
    private final Executor fx;
    private @Nullable Order ordered;
    private @Nullable Runnable waiting;
    private boolean isWorking;

    /** Everything that the charts depend on, in a form that is cheap to compare. */
    private record Order(
            OverviewRange range,
            Entries minutes,
            Entries nodes,
            ClockMapping clock,
            long minuteMillis,
            long listDigest,
            Locale language,
            String whyEmpty) {}

    /** The entries of one kind, which stay the same object while they have no news. */
    private record Entries(Map<String, JournalEntry> byId) {
        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean equals(@Nullable Object other) {
            return other instanceof Entries entries && entries.byId == byId;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(byId);
        }
    }

    /**
     * Creates the maker.
     *
     * @param live supplies the present state of the server, also while the window has gone back, or nothing for a
     *     recording from a file
     * @param fx runs tasks on the JavaFX thread
     */
    public JournalChartsMaker(Supplier<Optional<ConsoleState>> live, Executor worker, Executor fx) {
        this.live = live;
        this.worker = worker;
        this.fx = fx;
    }

    /** Passes new charts to {@code done} later, unless they would be like the last ones. */
    void order(OverviewSnapshot snapshot, OverviewRange range, Consumer<JournalCharts> done) {
        Optional<ConsoleState> present = live.get();
        ConsoleState server = present.orElse(snapshot.state());
        Journal journal = server.journal();
        Order order = new Order(
                range,
                new Entries(journal.of(JournalEntry.KindCase.MINUTE)),
                new Entries(journal.of(JournalEntry.KindCase.NODE)),
                journal.clock(),
                MinuteFigures.startOf(
                        journal.clock().wallMillisAt(snapshot.now().nowNanos())),
                digestOf(snapshot.insight().list()),
                Locale.getDefault(),
                texts.text(present.map(JournalChartsMaker::whyEmpty).orElse("range.empty.recording")));
        if (order.equals(ordered)) {
            return;
        }
        ordered = order;
        waiting = () -> {
            MinuteFigures minutes = new MinuteFigures(order.minutes().byId().values());
            JournalCharts charts = new JournalCharts(snapshot, server, range, minutes, order.whyEmpty());
            fx.execute(() -> {
                // Slightly older charts of the same range are shown, so that a journal which is loading appears bit by
                // bit.
                if (ordered != null && ordered.range() == range) {
                    done.accept(charts);
                }
            });
        };
        work();
    }

    /** Drops what has been ordered. */
    void cancel() {
        ordered = null;
        waiting = null;
    }

    private void work() {
        Runnable job = waiting;
        if (isWorking || job == null) {
            return;
        }
        isWorking = true;
        waiting = null;
        worker.execute(() -> {
            try {
                job.run();
            } finally {
                fx.execute(() -> {
                    isWorking = false;
                    work();
                });
            }
        });
    }

    private static long digestOf(IncidentList list) {
        long digest = list.releases().size();
        for (IncidentList.Row row : list.incidents()) {
            digest += row.incident().id().hashCode() + row.releases().size();
        }
        return digest;
    }

    private static String whyEmpty(ConsoleState server) {
        List<ServerFacts> answered = server.nodes().all().stream()
                .map(NodeState::facts)
                .filter(ServerFacts::isWelcomed)
                .toList();
        if (answered.isEmpty()) {
            return "chart.empty";
        }
        if (answered.stream().noneMatch(facts -> facts.welcome().hasJournal())) {
            return "range.empty.unrecorded";
        }
        return server.journal().isReadFrom(server.nodes(), JournalDepth.JOURNAL_DEPTH_EVERYTHING)
                ? "range.empty.young"
                : "range.empty.loading";
    }
}
