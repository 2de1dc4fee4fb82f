package io.ticketing.app.operations.state.session;

import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.observer.EntryKey;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.JournalSession;
import io.ticketing.observer.ObserverFrames;
import io.ticketing.observer.proto.EntryRefusal;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalPart;
import io.ticketing.observer.proto.JournalReceipt;
import io.ticketing.observer.proto.Judge;
import io.ticketing.observer.proto.RefusedEntry;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.observer.proto.WriteJournal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.KeyText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one node has of the journal and what it lacks, as far as one connection shows it. The node may come back without what
 * it had, so each connection has its own instance. This class is not thread-safe.
 */
final class NodeJournal {
    private static final int MAX_KNOWN = 200_000;
    private static final int MAX_WRITE_BYTES = ObserverFrames.MAX_REQUEST_BYTES / 2;

    private final JournalSession session;
    private final Welcome welcome;
    private final EntryAges ages;
    private final Map<EntryKey, JournalEntry> kept = new BoundedMap<>(MAX_KNOWN, false);
    private final Map<EntryKey, Refusal> refused = new BoundedMap<>(MAX_KNOWN, false);
    private final Map<EntryKey, JournalEntry> own = new BoundedMap<>(MAX_KNOWN, false);
    private final Map<EntryKey, JournalEntry> copies = new BoundedMap<>(MAX_KNOWN, false);
    private Optional<List<Sent>> onTheirWay = Optional.empty();
    private boolean isClaimDue;
    private Optional<Judge> judge = Optional.empty();
    private long lastWrite;
    private byte[] lastToken = new byte[0];
    private boolean isResting;
    private boolean isDenied;
    private Optional<Problem> problem = Optional.empty();
    private Optional<JournalDepth> depth = Optional.empty();
    private Optional<ClockMapping> clock = Optional.empty();

    private record Sent(JournalEntry entry, boolean isOwn) {}

    private record Refusal(Sent sent, EntryRefusal reason, Problem problem) {}

    NodeJournal(JournalSession session, Welcome welcome, EntryAges ages) {
        this.ages = ages;
        this.session = session;
        this.welcome = welcome;
    }

    String serverId() {
        return welcome.getServerId();
    }

    long service() {
        return welcome.getService();
    }

    void read(JournalPart part, long asOfNanos) {
        part.getEntriesList().forEach(entry -> putNewer(kept, entry));
        clock = Optional.of(new ClockMapping(asOfNanos, part.getClock().getWallMillis()));
        depth = part.hasCompletes() ? Optional.of(part.getCompletes()) : depth;
        judge = Optional.of(part.getJudge()).filter(_ -> part.hasJudge());
    }

    /** A monitor's connection can last for months, in which the node forgets as much as it adds. */
    void forget(EntryKey key) {
        Stream.of(kept, refused, own, copies).forEach(entries -> entries.remove(key));
    }

    private static void putNewer(Map<EntryKey, JournalEntry> entries, JournalEntry entry) {
        entries.merge(EntryKey.of(entry), entry, (known, next) -> JournalRules.replaces(next, known) ? next : known);
    }

    Collection<JournalEntry> entries() {
        return kept.values();
    }

    Optional<JournalEntry> find(EntryKey key) {
        return Optional.ofNullable(kept.get(key));
    }

    /** Returns up to which depth the node has sent its entries. */
    Optional<JournalDepth> depth() {
        return depth;
    }

    Optional<Judge> judge() {
        return judge;
    }

    /** Makes the next {@link #send} write even if there is no entry. */
    void renewClaim() {
        isClaimDue = true;
    }

    /** Forgets the unsent entries of a monitor that has given way to another. */
    void dropOwn() {
        own.clear();
        isClaimDue = false;
        problem = Optional.empty();
    }

    Optional<ClockMapping> clock() {
        return clock;
    }

    /** Returns whether the node has sent everything, so that it lacks what it has not sent. */
    boolean isFullyRead() {
        return depth.equals(Optional.of(JournalDepth.JOURNAL_DEPTH_EVERYTHING));
    }

    boolean has(JournalEntry entry) {
        return !JournalRules.replaces(entry, kept.get(EntryKey.of(entry)));
    }

    Optional<Problem> refusalOf(JournalEntry entry) {
        return Optional.ofNullable(refused.get(EntryKey.of(entry)))
                .filter(refusal -> !JournalRules.replaces(entry, refusal.sent().entry()))
                .map(Refusal::problem);
    }

    boolean awaits(JournalEntry entry) {
        return !has(entry) && refusalOf(entry).isEmpty();
    }

    /** Returns why the node has refused the last entries that were written through this link, if it has. */
    Optional<Problem> problem() {
        return problem;
    }

    /** Queues an entry that was written through this link, even if the node has refused it before. It goes before all copies. */
    void offer(JournalEntry entry) {
        refused.remove(EntryKey.of(entry));
        if (!has(entry)) {
            putNewer(own, entry);
        }
    }

    /** Takes back an entry that was written through this link, unless it is on its way. */
    void withdraw(EntryKey key) {
        own.remove(key);
        refused.remove(key);
    }

    /** Queues an entry of another node. */
    void offerCopy(JournalEntry entry) {
        if (!entry.hasDiagnosis() && awaits(entry)) {
            putNewer(copies, entry);
        }
    }

    /** Sends some of the queued entries, unless the node has not answered the last ones yet or needs a rest. */
    void send(byte[] token, Optional<Judge> claim) {
        if (depth.isEmpty() || onTheirWay.isPresent() || isResting) {
            return;
        }
        if (!Arrays.equals(token, lastToken)) {
            lastToken = token;
            retryDenied();
        }
        List<Sent> batch = take(own, true);
        if (batch.isEmpty() && !isDenied) {
            batch = take(copies, false);
        }
        if (!batch.isEmpty() || isClaimDue) {
            isClaimDue = false;
            onTheirWay = Optional.of(batch);
            WriteJournal.Builder write = WriteJournal.newBuilder().setId(++lastWrite);
            batch.forEach(sent -> write.addEntries(sent.entry())
                    .addAgeSeconds((int) ages.of(sent.entry()).toSeconds()));
            claim.ifPresent(write::setJudge);
            session.writeJournal(write.build(), token);
        }
    }

    /** Sends entries if the connection is free, and does not care what becomes of them. */
    void sendOnce(Collection<JournalEntry> entries, byte[] token, Judge claim) {
        if (onTheirWay.isEmpty() && entries.size() <= JournalRules.MAX_ENTRIES_IN_A_WRITE) {
            onTheirWay = Optional.of(List.of());
            session.writeJournal(
                    WriteJournal.newBuilder()
                            .setId(++lastWrite)
                            .setJudge(claim)
                            .addAllEntries(entries)
                            .build(),
                    token);
        }
    }

    private List<Sent> take(Map<EntryKey, JournalEntry> queue, boolean isOwn) {
        List<Sent> batch = new ArrayList<>();
        long bytes = 0;
        Iterator<JournalEntry> queued = queue.values().iterator();
        while (queued.hasNext() && batch.size() < JournalRules.MAX_ENTRIES_IN_A_WRITE && bytes < MAX_WRITE_BYTES) {
            JournalEntry entry = queued.next();
            queued.remove();
            Optional<Refusal> unsendable = whyNotSend(new Sent(entry, isOwn));
            if (unsendable.isPresent()) {
                refused.put(EntryKey.of(entry), unsendable.get());
            } else if (awaits(entry)) {
                batch.add(new Sent(entry, isOwn));
                bytes += entry.getSerializedSize();
            }
        }
        return batch;
    }

    private Optional<Refusal> whyNotSend(Sent sent) {
        if (sent.entry().getSerializedSize() > MAX_WRITE_BYTES) {
            // The node would close the connection, which also carries the keys.
            return Optional.of(new Refusal(sent, EntryRefusal.ENTRY_REFUSAL_TOO_LARGE, AppProblem.of("journal.large")));
        }
        // Without tokens, a node of 0.6.0 would give the judge's seat to the sender.
        return sent.entry().hasNote() && !welcome.getJournal().getTakesNotes()
                ? Optional.of(new Refusal(sent, EntryRefusal.ENTRY_REFUSAL_MALFORMED, AppProblem.of("note.unknown")))
                : Optional.empty();
    }

    private void retryDenied() {
        isDenied = false;
        List<Sent> denied = refused.values().stream()
                .filter(refusal -> refusal.reason() == EntryRefusal.ENTRY_REFUSAL_UNAUTHORISED)
                .map(Refusal::sent)
                .toList();
        denied.forEach(sent -> refused.remove(EntryKey.of(sent.entry())));
        denied.forEach(this::queueAgain);
    }

    private void queueAgain(Sent sent) {
        putNewer(sent.isOwn() ? own : copies, sent.entry());
    }

    /** Takes a receipt, and returns whether the node needs a rest, which {@link #endRest} ends. */
    boolean answered(JournalReceipt receipt) {
        if (receipt.getId() != lastWrite || onTheirWay.isEmpty()) {
            return false;
        }
        List<Sent> batch = onTheirWay.get();
        onTheirWay = Optional.empty();
        if (batch.isEmpty()) {
            return false;
        }
        Map<Integer, RefusedEntry> byIndex = new HashMap<>();
        receipt.getRefusedList().forEach(each -> byIndex.put(each.getIndex(), each));
        List<Refusal> refusals = new ArrayList<>();
        for (int index = 0; index < batch.size(); index++) {
            Sent sent = batch.get(index);
            RefusedEntry answer = byIndex.get(index);
            if (answer == null) {
                putNewer(kept, sent.entry());
            } else if (answer.getReason() == EntryRefusal.ENTRY_REFUSAL_TOO_FREQUENT
                    || answer.getReason() == EntryRefusal.ENTRY_REFUSAL_OTHER_JUDGE) {
                isResting = true;
                queueAgain(sent);
            } else {
                refusals.add(
                        new Refusal(sent, answer.getReason(), Problem.verbatim(KeyText.escaped(answer.getText()))));
            }
        }
        refusals.forEach(refusal -> refused.put(EntryKey.of(refusal.sent().entry()), refusal));
        if (batch.stream().anyMatch(sent -> sent.isOwn() && !mayBeUnknown(sent.entry()))) {
            problem = refusals.stream()
                    .filter(refusal -> !mayBeUnknown(refusal.sent().entry()))
                    .map(Refusal::problem)
                    .findFirst();
        }
        if (refusals.stream().anyMatch(refusal -> refusal.reason() == EntryRefusal.ENTRY_REFUSAL_UNAUTHORISED)) {
            isDenied = true;
        } else if (isDenied && byIndex.isEmpty()) {
            // The server has been given the token that it refused before.
            retryDenied();
        }
        return isResting;
    }

    /** A node of 0.6.0 refuses these kinds, and takes everything else. */
    private static boolean mayBeUnknown(JournalEntry entry) {
        return entry.hasNames() || entry.hasSums();
    }

    void endRest() {
        isResting = false;
    }
}
