package io.ticketing.app.console.views.keys;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.views.events.EventsViewModel;
import io.ticketing.app.operations.analysis.InsightFixture;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Steps;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.lang.management.ManagementFactory;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A short version of the memory leak check that {@code ./bench soak} runs for half an hour. */
@Tag("exhaustive")
class ShortLivedKeysTest {
    private static final Target SERVER = Target.at(new HostPort("10.0.3.1", 5_225));
    private static final int AT_A_TIME = 100;
    private static final long MB = 1024 * 1024;

    private final EventScript script = new EventScript(SECOND);
    private final Steps steps = new Steps(() -> script.now);
    private final KeysViewModel keys =
            new KeysViewModel(WindowClocks.live(() -> script.now), NameTable.EMPTY, Runnable::run, Runnable::run);
    private final EventsViewModel events =
            new EventsViewModel(20_000, InstantSource.system(), NameTable.EMPTY, Runnable::run, Runnable::run);
    private final InsightFixture insight = InsightFixture.withSmallLimits();
    private long token;

    @Test
    void keysThatCameAndWentLeaveNothingBehind() {
        steps.reduce(new Action.TargetChosen(SERVER, false));
        see(new Signal.Snapshot(List.of(), 0, script.now));
        passBy(25_000);
        long before = heapBytes();
        passBy(75_000);

        assertThat(heapBytes() - before).isLessThan(4 * MB);
        assertThat(keys.shown()).isEmpty();
    }

    private void passBy(int count) {
        for (int i = 0; i < count; i += AT_A_TIME) {
            Map<Key, Optional<ReportedKey>> came = new HashMap<>();
            for (int each = 0; each < AT_A_TIME; each++) {
                ReportedKey key = held("visitor:" + ++token, token, script.now + 30 * SECOND);
                came.put(key.key(), Optional.of(key));
                script.after(SECOND / 50).granted(7, token, key.key().text());
                script.queued(8, key.key().text())
                        .after(SECOND / 100)
                        .timedOut(8, 10, key.key().text());
                script.released(MatrixRow.R2, 7, token, 20, key.key().text());
            }
            show(came);
            came.replaceAll((_, _) -> Optional.empty());
            script.after(SECOND);
            show(came);
        }
    }

    private void show(Map<Key, Optional<ReportedKey>> changed) {
        see(new Signal.Delta(
                changed.values().stream().flatMap(Optional::stream).toList(),
                changed.entrySet().stream()
                        .filter(entry -> entry.getValue().isEmpty())
                        .map(Map.Entry::getKey)
                        .toList(),
                0,
                token,
                script.now));
        List<ReportedEvent> happened = script.take();
        see(new Signal.Events(happened, 0));
        Frame frame = new Frame(steps.state(), false, false, Map.copyOf(changed), happened, 0);
        keys.accept(frame);
        events.accept(frame);
        insight.see(happened, script.now);
    }

    private void see(Signal signal) {
        steps.reduce(new Action.Observed(SERVER, signal));
    }

    /**
     * Returns the lowest heap use of four collections. The serial collector leaves garbage of up to 5% of the heap in
     * place, except in every fourth full collection.
     */
    private static long heapBytes() {
        var memory = ManagementFactory.getMemoryMXBean();
        long min = Long.MAX_VALUE;
        for (int i = 0; i < 4; i++) {
            memory.gc();
            min = Math.min(min, memory.getHeapMemoryUsage().getUsed());
        }
        return min;
    }
}
