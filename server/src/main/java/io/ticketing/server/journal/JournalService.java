package io.ticketing.server.journal;

import com.google.protobuf.ByteString;
import io.netty.channel.Channel;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.EntrySender;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalInfo;
import io.ticketing.observer.proto.JournalReceipt;
import io.ticketing.observer.proto.Judge;
import io.ticketing.observer.proto.WriteJournal;
import io.ticketing.server.loop.Clocks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Serves the journal's readers and writers. Any thread may call its methods, which pass the work to the journal's thread. */
public final class JournalService {
    /** How long a write waits for the releases that it explains, if it would be refused without them. */
    private static final long RELEASE_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The file is written anew this often, so that old entries leave the disk too. */
    private static final long TIDY_NANOS = TimeUnit.DAYS.toNanos(1);

    private final JournalAccess access;
    private final Clocks clocks;
    private final Executor thread;
    private final JournalStore store;
    private final ClientHosts clients;
    private final EntryIntake intake;
    private final Optional<JournalSaver> saver;
    private final List<JournalStream> streams = new ArrayList<>();
    private final List<Write> early = new ArrayList<>();
    private final JudgeSeat seat = new JudgeSeat();
    private volatile Optional<Judge> judge = Optional.empty();
    private long tidiedNanos;
    private volatile long heapBytes;

    private record Write(
            WriteJournal request,
            Sender sender,
            ByteString connection,
            long sinceNanos,
            Consumer<JournalReceipt> answer) {}

    /**
     * Creates a journal in memory.
     *
     * @param maxBytes the heap that the journal may use, if that is less than its usual size
     */
    public JournalService(JournalAccess access, long maxBytes, Clocks clocks, Executor thread) {
        this(access, maxBytes, clocks, thread, Optional.empty(), () -> 0, thread);
    }

    JournalService(
            JournalAccess access,
            long maxBytes,
            Clocks clocks,
            Executor thread,
            Optional<JournalDirectory> directory,
            LongSupplier service,
            Executor diskThread) {
        this.access = access;
        this.clocks = clocks;
        this.thread = thread;
        this.store = new JournalStore(maxBytes);
        this.clients = new ClientHosts(clocks.nanoTime());
        this.intake = new EntryIntake(store, access, clients);
        JournalStore kept = store;
        this.saver = directory.map(files -> new JournalSaver(kept, files, service, clocks, thread, diskThread));
        this.tidiedNanos = nowNanos();
    }

    JournalInfo.Builder info() {
        return JournalInfo.newBuilder()
                .setOnDisk(saver.isPresent() && !isDiskFailing())
                .setTakesMonitors(access.takesMonitors())
                .setTakesNotes(true)
                .setIncidentBytes(store.roomOf(Shelf.INCIDENTS))
                .setWarningBytes(store.roomOf(Shelf.WARNINGS))
                .setReleaseBytes(store.roomOf(Shelf.CONFIRMED_RELEASES));
    }

    /** Returns whether the journal should be on disk, and cannot be written there at present. */
    public boolean isDiskFailing() {
        return saver.filter(JournalSaver::isFailing).isPresent();
    }

    /** Returns about how much of the heap the entries use at present. */
    public long heapBytes() {
        return heapBytes;
    }

    /** Runs the task on the journal's thread, when the journal has what the disk had. */
    private void whenLoaded(Runnable task) {
        thread.execute(() -> saver.ifPresentOrElse(disk -> disk.afterLoading(task), task));
    }

    ClientHosts clients() {
        return clients;
    }

    void addWitness(SeenReleases witness) {
        thread.execute(() -> intake.addWitness(witness));
    }

    /** Takes entries of this process, for which neither rights nor rates are checked. */
    void add(List<JournalEntry> entries) {
        whenLoaded(() -> {
            for (JournalEntry entry : entries) {
                // The empty sender tells another node that a monitor's write of this entry is a copy.
                EntrySender sender = entry.getSender();
                long ageMillis = JournalRules.ageMillisByDate(entry, wallMillis());
                store.put(entry.toBuilder().setSender(sender).build(), monotonicMillis() - ageMillis);
            }
            publish();
        });
    }

    void read(Channel channel, Supplier<Clock> clock, JournalDepth depth, Runnable onRecentSent) {
        whenLoaded(() -> {
            streams.add(
                    new JournalStream(store, seat, channel, clock, this::monotonicMillis, thread, depth, onRecentSent));
            publish();
        });
    }

    void write(WriteJournal request, String host, ByteString challenge, Consumer<JournalReceipt> answer) {
        whenLoaded(() -> {
            Write write = new Write(
                    request, access.identify(host, challenge, request.getProof()), challenge, nowNanos(), answer);
            if (intake.awaitsRelease(request, write.sender())) {
                early.add(write);
            } else {
                take(write);
            }
        });
    }

    private void take(Write write) {
        WriteJournal request = write.request();
        // Whoever writes what only a monitor may write asks for the seat by that.
        if (write.sender().isMonitor()
                && (request.hasJudge() || !request.getEntriesList().stream().allMatch(EntryIntake::isOfOperator))) {
            seat.claim(request.getJudge(), write.sender().host(), write.connection(), nowNanos());
        }
        boolean isJudge = seat.isHeldBy(write.connection());
        JournalReceipt receipt = intake.take(request, write.sender(), isJudge, nowNanos(), wallMillis());
        if (isJudge && request.getEntriesList().stream().anyMatch(JournalEntry::hasDiagnosis)) {
            seat.noteDiagnosis(nowNanos());
        }
        publish();
        Runnable answer = () -> write.answer().accept(receipt);
        saver.ifPresentOrElse(disk -> disk.afterSaving(answer), answer);
    }

    /** Notes that the connection with this challenge has closed. */
    void leave(ByteString challenge) {
        whenLoaded(() -> {
            seat.leave(challenge);
            publish();
        });
    }

    /** Returns the monitor that may write to this node now. */
    public Optional<Judge> judge() {
        return judge;
    }

    /** Does what is due. Call it on the journal's thread, about twice a second. */
    void tick() {
        List<Write> due = early.stream()
                .filter(write -> nowNanos() - write.sinceNanos() >= RELEASE_WAIT_NANOS
                        || !intake.awaitsRelease(write.request(), write.sender()))
                .toList();
        early.removeAll(due);
        due.forEach(this::take);
        seat.expire(nowNanos());
        intake.confirmLate(nowNanos());
        if (nowNanos() - tidiedNanos >= TIDY_NANOS) {
            tidiedNanos = nowNanos();
            saver.ifPresent(JournalSaver::rewriteSoon);
        }
        publish();
        saver.ifPresent(JournalSaver::tick);
    }

    /** Saves what is left, and then runs the task on any thread. */
    void close(Runnable closed) {
        thread.execute(() -> saver.ifPresentOrElse(disk -> disk.close(closed), closed));
    }

    private void publish() {
        store.removeOld(monotonicMillis());
        judge = seat.judge();
        heapBytes = store.encodedBytes() + (long) store.size() * JournalRules.ENTRY_OVERHEAD_BYTES;
        saver.ifPresent(JournalSaver::saveWhatIsDue);
        streams.removeIf(JournalStream::isClosed);
        streams.forEach(JournalStream::sendNext);
    }

    private long nowNanos() {
        return clocks.nanoTime().getAsLong();
    }

    private long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(nowNanos());
    }

    private long wallMillis() {
        return clocks.wall().millis();
    }
}
