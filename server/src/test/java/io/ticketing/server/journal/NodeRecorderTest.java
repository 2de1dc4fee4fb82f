package io.ticketing.server.journal;

import static io.ticketing.server.journal.JournalFixture.START_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.MinuteEntry;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.ManualLoopThread;
import io.ticketing.server.loop.NotServed;
import io.ticketing.server.loop.ReplySink;
import io.ticketing.server.single.InMemoryLockLoop;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeRecorderTest {
    private static final long SECOND = 1_000_000_000L;

    private final ManualLoopThread time = new ManualLoopThread();
    private final InMemoryLockLoop loop = new InMemoryLockLoop(new LockLimits(2, 100, 100, 100, 100), 0, time, time);
    private final NodeFigures.Builder node = NodeFigures.newBuilder().setRole(Role.ROLE_SINGLE);
    private final List<JournalEntry> entries = new ArrayList<>();
    private long originMillis = START_MILLIS + 20_000;
    private final Clocks clocks =
            new Clocks(time, () -> Instant.ofEpochMilli(originMillis).plusNanos(time.getAsLong()));
    private final NodeRecorder recorder =
            new NodeRecorder(loop, () -> node, 2, clocks, new OwnEntries("p", "1.0", clocks, entries::add));
    private long connection;
    private long owners;

    @BeforeEach
    void start() {
        loop.watch(recorder);
        loop.start();
        time.runTasks();
        connection = loop.connect(new HostPort("10.0.0.1", 4_000), WireVersion.V0_3, new NoReplies())
                .number();
        recorder.sample();
    }

    @Test
    void eachMinuteOfTheWallClockGetsItsFiguresAndALongWaitShowsWhileItLasts() {
        acquire(0, 70);
        acquire(5, 70);
        acquire(200, 70);
        acquire(200, 70);

        pass(90);
        recorder.stop();

        assertThat(minutes())
                .extracting(MinuteEntry::getStartMillis)
                .containsExactly(START_MILLIS, START_MILLIS + 60_000);
        assertThat(servedSeconds()).containsExactly(40L, 50L);
        MinuteEntry first = minutes().getFirst();
        assertThat(List.of(first.getGrants(), first.getTimeouts(), first.getBusy(), first.getExpiries()))
                .containsExactly(1L, 1L, 1L, 0L);
        assertThat(List.of(first.getWaiters(), first.getHeld())).containsExactly(2, 1);
        assertThat(first.getLongestWaitNanos()).isBetween(35 * SECOND, 40 * SECOND);
        MinuteEntry second = minutes().getLast();
        assertThat(List.of(second.getGrants(), second.getExpiries(), second.getLongestWaitNanos() / SECOND))
                .containsExactly(1L, 1L, 70L);
    }

    @Test
    void onlyALeaderWritesMinutesAndEachTermIsNoted() {
        node.setRole(Role.ROLE_FOLLOWER);
        recorder.sample();
        pass(120);
        assertThat(entries).isEmpty();

        for (long term : List.of(3L, 5L)) {
            node.setRole(Role.ROLE_LEADER).setTerm(term);
            pass(10);
            node.setRole(Role.ROLE_FOLLOWER);
            pass(5);
        }

        assertThat(servedSeconds()).containsExactly(10L, 10L);
        assertThat(entries).extracting(JournalEntry::getId).doesNotHaveDuplicates();
        assertThat(entries)
                .filteredOn(JournalEntry::hasNode)
                .extracting(entry ->
                        entry.getNode().getSlot() + " in " + entry.getNode().getTerm())
                .containsExactly("2 in 3", "2 in 5");
    }

    @Test
    void neitherAClockThatIsSetNorASuspensionInventsMinutes() {
        pass(10);
        originMillis += 3_600_000;
        pass(10.5);
        time.advanceSeconds(7_200);
        pass(10.5);
        recorder.stop();

        assertThat(servedSeconds()).containsExactly(10L, 10L, 10L);
    }

    private void acquire(long waitSeconds, long leaseSeconds) {
        owners++;
        loop.apply(new Command.Acquire(
                new Requester(connection, owners),
                KeySet.of(Key.of("a")),
                owners,
                waitSeconds * SECOND,
                leaseSeconds * SECOND));
        loop.flush();
    }

    private void pass(double seconds) {
        for (int step = 0; step < 2 * seconds; step++) {
            time.advanceSeconds(0.5);
            recorder.sample();
        }
    }

    private List<MinuteEntry> minutes() {
        return entries.stream()
                .filter(JournalEntry::hasMinute)
                .map(JournalEntry::getMinute)
                .toList();
    }

    private List<Long> servedSeconds() {
        return minutes().stream()
                .map(minute -> minute.getServedNanos() / SECOND)
                .toList();
    }

    private static final class NoReplies implements ReplySink {
        @Override
        public void notServed(Requester requester, boolean isAcquire, NotServed why) {}

        @Override
        public void leaderChanged(int slot) {}

        @Override
        public void reply(Effect.Reply reply) {}

        @Override
        public void flush() {}
    }
}
