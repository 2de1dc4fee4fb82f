package io.ticketing.app.cli.inspect.monitor;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.journal.Sight;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.app.operations.testing.UsedHeap;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the monitor for a week of virtual time, in which no key and no host ever returns. */
@Tag("slow")
@Tag("long")
class LongRunningMonitorTest {
    private static final int DAYS = Integer.getInteger("ticketing.days", 7);
    /** The monitor reports each second. Longer steps keep this test short, and age its state just as much. */
    private static final int STEP_SECONDS = 60;

    private static final int STEPS_PER_DAY = 86_400 / STEP_SECONDS;
    private static final int STEPS_PER_HANG = 15;
    private static final int HANG_STEPS = 2;
    private static final int STEPS_PER_INCIDENT = 30;

    /** With this many, even the largest of the analysis' bounded tables is full after two days. */
    private static final int KEYS_PER_STEP = 20;

    private static final long MIB = 1 << 20;

    private final Random random = new Random(1);
    private final ScriptedLocks locks = new ScriptedLocks(7_200 * SECOND);
    private final SimulatedMonitor monitor = new SimulatedMonitor(locks.script.now, false);
    private String hanging = "";
    private long clients = 100;
    private long findings;
    private long incidents;

    @Test
    void heapAndSeriesStayLevel() {
        locks.script.addresses =
                number -> "10." + (number >> 16 & 255) + "." + (number >> 8 & 255) + "." + (number & 255) + ":4000";
        int firstDaySeries = runDay();
        int firstSeries = Math.max(firstDaySeries, runDay());
        long firstHeap = UsedHeap.bytes();

        for (int day = 2; day < DAYS; day++) {
            assertThat(runDay()).as("the most series on day %d", day + 1).isLessThanOrEqualTo(firstSeries * 11 / 10);
        }

        // The accounts of contended keys are closed in batches of about 4 MiB.
        assertThat(UsedHeap.bytes() - firstHeap)
                .as("growth of the heap after the second day")
                .isLessThan(8 * MIB);
        assertThat(findings).as("findings that have come and gone").isGreaterThan(DAYS * 50L);
        assertThat(incidents).as("incidents that have come and gone").isGreaterThan(DAYS * 40L);
    }

    /** Returns the highest number of series that a scrape has seen. */
    private int runDay() {
        int most = 0;
        for (int step = 0; step < STEPS_PER_DAY; step++) {
            if (step % STEPS_PER_INCIDENT == 0) {
                runIncident();
            }
            runStep(step % STEPS_PER_HANG);
            if (step % STEPS_PER_INCIDENT == STEPS_PER_INCIDENT - 1) {
                assertThat(incidentsOfNewKeys()).as("half an hour later").isEmpty();
            }
            if (step % (2 * STEPS_PER_HANG) == HANG_STEPS - 1) {
                most = Math.max(most, monitor.samples("ticketing").size());
            }
        }
        findings += monitor.log
                .toString()
                .lines()
                .filter(line -> line.contains(" ended "))
                .count();
        monitor.log.getBuffer().setLength(0);
        forgetOldEntries();
        return most;
    }

    /** The journal is meant to grow for 30 days, which would hide a leak. */
    private void forgetOldEntries() {
        monitor.written.clear();
        long oldestMillis = SimulatedMonitor.wallMillisAt(monitor.nowNanos - 86_400 * SECOND);
        Journal whole = monitor.journal.get();
        monitor.journal.set(Journal.of(
                whole.clock(),
                whole.all()
                        .filter(entry -> entry.getWrittenMillis() >= oldestMillis)
                        .toList()));
    }

    /** Lets new clients time out on a new key for 80 s. */
    private void runIncident() {
        String failing = word() + "/" + word();
        // Without ordinary holds, the key would pass for a leader's, and its waiters for standbys.
        for (int hold = 0; hold < 12; hold++) {
            locks.hold(newClient(), failing).script.after(SECOND / 10);
            locks.release(failing);
        }
        locks.hold(newClient(), failing);
        for (int round = 0; round < 16; round++) {
            locks.queue(newClient(), failing).after(5).timeOut(failing);
            monitor.receive(locks.script, List.of(locks.keys()), List.of());
            monitor.report(Sight.COMPLETE);
        }
        incidents += incidentsOfNewKeys().size();
        locks.release(failing);
        monitor.receive(locks.script, List.of(), List.of(Key.of(failing)));
    }

    private List<String> incidentsOfNewKeys() {
        return monitor.samples("ticketing_incident{").stream()
                .filter(line -> line.contains("/"))
                .toList();
    }

    private void runStep(int phase) {
        List<Key> gone = new ArrayList<>();
        for (int number = 0; number < KEYS_PER_STEP; number++) {
            // Words, unlike numbers, are not known to be ids, and so open ever new patterns.
            String key = number == 0 && phase % 5 == 0 ? word() + ":" + word() : "order:" + clients;
            locks.hold(newClient(), key).queue(newClient(), key).script.after(SECOND / 50);
            locks.release(key).release(key);
            gone.add(Key.of(key));
        }
        if (phase == 0) {
            hanging = "order:" + clients;
            locks.hold(newClient(), hanging).queue(newClient(), hanging);
        } else if (phase == HANG_STEPS) {
            locks.release(hanging).release(hanging);
            gone.add(Key.of(hanging));
        }
        // Events that arrived a whole step late would make the monitor blind.
        monitor.receive(locks.script, List.of(locks.keys()), gone);
        locks.after(STEP_SECONDS);
        monitor.receive(locks.script, List.of(locks.keys()), List.of());
        monitor.report(Sight.COMPLETE);
    }

    private long newClient() {
        return 10 * clients++;
    }

    private String word() {
        StringBuilder word = new StringBuilder();
        for (int syllable = 0; syllable < 3; syllable++) {
            word.append("bdfgklmnprst".charAt(random.nextInt(12))).append("aeiou".charAt(random.nextInt(5)));
        }
        return word.toString();
    }
}
