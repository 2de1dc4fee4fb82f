package io.ticketing.server.journal;

import com.google.protobuf.UnknownFieldSet;
import io.netty.channel.Channel;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalPart;
import io.ticketing.observer.proto.Judge;
import io.ticketing.observer.proto.ObserverReply;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the journal to one reader, depth by depth, and then each new version. A part is sent only after the previous one
 * has been written, so a reader that does not read ties up one part. Use it only on the journal's thread.
 */
final class JournalStream {
    private static final int PART_BYTES = 256 * 1024;

    /** The wall clock has been set if it has moved this much more or less than the monotonic clock. */
    private static final long JUMP_MILLIS = 1_000;

    private final JournalStore store;
    private final JudgeSeat seat;
    private final Channel channel;
    private final Supplier<Clock> clock;
    private final LongSupplier monotonicMillis;
    private final Executor thread;
    private final JournalDepth wanted;
    private final Runnable onRecentSent;
    private final long askedMillis;
    private final long askedSequence;

    /** The depth that is being sent, or null once the stream follows. */
    private @Nullable JournalDepth depth = JournalDepth.JOURNAL_DEPTH_RECENT;

    private long reached;
    private boolean isWriting;
    private long sentAheadMillis;
    private Optional<Judge> sentJudge = Optional.empty();

    JournalStream(
            JournalStore store,
            JudgeSeat seat,
            Channel channel,
            Supplier<Clock> clock,
            LongSupplier monotonicMillis,
            Executor thread,
            JournalDepth wanted,
            Runnable onRecentSent) {
        this.store = store;
        this.seat = seat;
        this.channel = channel;
        this.clock = clock;
        this.monotonicMillis = monotonicMillis;
        this.thread = thread;
        this.wanted = wanted;
        this.onRecentSent = onRecentSent;
        this.askedMillis = monotonicMillis.getAsLong();
        this.askedSequence = store.lastSequence();
    }

    boolean isClosed() {
        return !channel.isActive();
    }

    void sendNext() {
        if (isWriting || !hasNews()) {
            return;
        }
        JournalPart.Builder next = nextPart();
        sentJudge = seat.judge();
        sentJudge.ifPresent(next::setJudge);
        JournalPart part = next.build();
        sentAheadMillis = aheadMillis(part.getClock());
        isWriting = true;
        var _ = channel.writeAndFlush(
                        ObserverReply.newBuilder().setJournal(part).build())
                .addListener(written -> {
                    if (written.isSuccess()) {
                        thread.execute(this::resume);
                    }
                });
        if (part.hasCompletes()) {
            onRecentSent.run();
        }
    }

    private boolean hasNews() {
        return depth != null
                || reached != store.lastSequence()
                || !sentJudge.equals(seat.judge())
                || Math.abs(aheadMillis(clock.get()) - sentAheadMillis) > JUMP_MILLIS;
    }

    private long aheadMillis(Clock now) {
        return now.getWallMillis() - monotonicMillis.getAsLong();
    }

    private void resume() {
        isWriting = false;
        sendNext();
    }

    /** A depth is read up to the newest version, because an entry that is replaced meanwhile moves to the end. */
    private JournalPart.Builder nextPart() {
        JournalPart.Builder part = JournalPart.newBuilder().setClock(clock.get());
        long nowMillis = monotonicMillis.getAsLong();
        UnknownFieldSet.Field.Builder entries = UnknownFieldSet.Field.newBuilder();
        int bytes = 0;
        for (StoredEntry entry : store.after(reached)) {
            if (bytes >= PART_BYTES) {
                return attach(entries, part);
            }
            reached = entry.sequence();
            if (depth == null || entry.depth(askedMillis) == depth) {
                part.addAgeSeconds((int) TimeUnit.MILLISECONDS.toSeconds(nowMillis - entry.sinceMillis()));
                entries.addLengthDelimited(entry.encoded());
                bytes += entry.encoded().size();
            }
        }
        JournalDepth completed = depth;
        if (completed == null) {
            reached = store.lastSequence();
            return attach(entries, part);
        }
        depth = completed == wanted ? null : JournalDepth.forNumber(completed.getNumber() + 1);
        reached = depth == null ? askedSequence : 0;
        return attach(entries, part).setCompletes(completed);
    }

    /** The entries are attached as they are stored, which saves decoding and encoding them for each reader. */
    private static JournalPart.Builder attach(UnknownFieldSet.Field.Builder entries, JournalPart.Builder part) {
        return part.setUnknownFields(UnknownFieldSet.newBuilder()
                .addField(JournalPart.ENTRIES_FIELD_NUMBER, entries.build())
                .build());
    }
}
