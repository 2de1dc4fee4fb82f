package io.ticketing.server.journal;

import static io.ticketing.observer.proto.EntryRefusal.ENTRY_REFUSAL_MALFORMED;
import static io.ticketing.observer.proto.EntryRefusal.ENTRY_REFUSAL_TOO_FREQUENT;
import static io.ticketing.observer.proto.EntryRefusal.ENTRY_REFUSAL_TOO_LARGE;
import static io.ticketing.observer.proto.EntryRefusal.ENTRY_REFUSAL_UNAUTHORISED;

import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.EntryRefusal;
import io.ticketing.observer.proto.EntrySender;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalReceipt;
import io.ticketing.observer.proto.RefusedEntry;
import io.ticketing.observer.proto.WriteJournal;
import io.ticketing.secret.SecretName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Decides which written entries the store takes, and with which sender. Use it only on the journal's thread. */
final class EntryIntake {
    static final int MAX_RELEASE_BYTES = 8 * 1024;

    private static final int SIGNATURE_BYTES = 256;
    private static final int MAX_UNCONFIRMED = 1_024;
    private static final long CONFIRM_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final JournalStore store;
    private final JournalAccess access;
    private final WriteRates rates = new WriteRates();
    private final List<SeenReleases> witnesses = new ArrayList<>();

    /** The explanations that may have overtaken their releases. */
    private final ArrayDeque<Unconfirmed> unconfirmed = new ArrayDeque<>();

    private record Unconfirmed(JournalEntry entry, Sender sender, long sinceNanos) {}

    EntryIntake(JournalStore store, JournalAccess access) {
        this.store = store;
        this.access = access;
    }

    void addWitness(SeenReleases witness) {
        witnesses.add(witness);
    }

    /** Returns whether an entry would be refused only because its release has not been seen, or not yet. */
    boolean awaitsRelease(WriteJournal write, Sender sender) {
        return sender.right() == Sender.Right.SEEN_RELEASES
                && write.getEntriesList().stream().anyMatch(entry -> entry.hasRelease() && !isSeen(entry, sender));
    }

    JournalReceipt take(WriteJournal write, Sender sender, boolean isJudge, long nowNanos, long nowMillis) {
        JournalReceipt.Builder receipt = JournalReceipt.newBuilder().setId(write.getId());
        for (int index = 0; index < write.getEntriesCount(); index++) {
            JournalEntry entry = write.getEntries(index);
            Optional<RefusedEntry.Builder> refused = faultOf(entry, sender, nowMillis)
                    .or(() -> lackOfRight(entry, sender, isJudge))
                    .or(() -> put(entry, sender, nowNanos, nowMillis));
            if (refused.isPresent()) {
                receipt.addRefused(refused.get().setIndex(index));
            }
        }
        return receipt.build();
    }

    private static Optional<RefusedEntry.Builder> faultOf(JournalEntry entry, Sender sender, long nowMillis) {
        int maxBytes = entry.hasRelease() ? MAX_RELEASE_BYTES : JournalRules.MAX_ENTRY_BYTES;
        // What a node adds does not count, so that a copy fits wherever the original did.
        if (entry.getSerializedSize() > maxBytes + (isCopy(entry, sender) ? SIGNATURE_BYTES : 0)) {
            return refusal(
                    ENTRY_REFUSAL_TOO_LARGE,
                    "The entry has " + entry.getSerializedSize() + " bytes, and the journal takes at most " + maxBytes
                            + " for one of its kind. Shorten its texts.");
        }
        if (Shelf.of(entry).isEmpty()) {
            return refusal(
                    ENTRY_REFUSAL_MALFORMED,
                    "This server does not know the entry's kind. Upgrade the server to the writer's release.");
        }
        if (entry.getId().isEmpty() || entry.getIdBytes().size() > JournalRules.MAX_ID_BYTES) {
            return refusal(
                    ENTRY_REFUSAL_MALFORMED, "An entry needs an id of 1 to " + JournalRules.MAX_ID_BYTES + " bytes.");
        }
        if (StoredEntry.isAhead(entry.getWrittenMillis(), nowMillis)) {
            return refusal(
                    ENTRY_REFUSAL_MALFORMED,
                    "The entry is dated over " + TimeUnit.MILLISECONDS.toMinutes(StoredEntry.AHEAD_MILLIS)
                            + " minutes after this server's time. Check the clocks of the nodes.");
        }
        return StoredEntry.isTooOld(entry.getWrittenMillis(), nowMillis)
                ? refusal(
                        ENTRY_REFUSAL_MALFORMED,
                        "The entry is older than the " + JournalRules.AGE.toDays()
                                + " days that the journal keeps. If it is new, check the clocks of the nodes.")
                : Optional.empty();
    }

    private Optional<RefusedEntry.Builder> lackOfRight(JournalEntry entry, Sender sender, boolean isJudge) {
        if (isJudge) {
            return Optional.empty();
        }
        if (!entry.hasRelease()) {
            return sender.isMonitor()
                    ? refusal(
                            EntryRefusal.ENTRY_REFUSAL_OTHER_JUDGE,
                            "Another monitor writes the journal. This one takes over when that one stops.")
                    : refusal(ENTRY_REFUSAL_UNAUTHORISED, adviceForMonitors());
        }
        return switch (sender.right()) {
            case EVERYTHING, RELEASES -> Optional.empty();
            case SEEN_RELEASES ->
                isSeen(entry, sender)
                        ? Optional.empty()
                        : refusal(
                                ENTRY_REFUSAL_UNAUTHORISED,
                                "This server cannot check a client token, so it takes an explanation only from the host"
                                        + " that it saw release the lock. It saw no such release from " + sender.host()
                                        + ".");
            case NOTHING ->
                refusal(
                        ENTRY_REFUSAL_UNAUTHORISED,
                        "Explaining a release needs a client token that this server accepts. An observer token can"
                                + " only read.");
        };
    }

    private String adviceForMonitors() {
        String where = SecretName.MONITOR_TOKEN.variable() + " or " + SecretName.MONITOR_TOKEN.fileOption();
        return access.takesMonitors()
                ? "The monitor token is missing or wrong. Give the monitor this server's token with " + where + "."
                : "This server has no monitor token, so no monitor can write its journal. Give the server and the"
                        + " monitor the same token with " + where + ".";
    }

    private Optional<RefusedEntry.Builder> put(JournalEntry written, Sender sender, long nowNanos, long nowMillis) {
        boolean isCopy = isCopy(written, sender);
        boolean isExplanation = written.hasRelease() && !isCopy;
        JournalEntry entry = isCopy ? written : signed(written, sender);
        if (!store.lacks(entry, nowMillis)) {
            return Optional.empty();
        }
        WriteRates.Rate rate = isExplanation ? WriteRates.Rate.EXPLANATIONS : WriteRates.Rate.MONITOR;
        if (!rates.take(sender.host(), rate, entry, nowNanos)) {
            return refusal(
                    ENTRY_REFUSAL_TOO_FREQUENT,
                    sender.host() + " writes entries of this kind too fast. Send the entry again in a second.");
        }
        store.put(entry, nowMillis);
        if (isExplanation && !entry.getRelease().getConfirmed()) {
            unconfirmed.add(new Unconfirmed(entry, sender, nowNanos));
            if (unconfirmed.size() > MAX_UNCONFIRMED) {
                unconfirmed.remove();
            }
        }
        return Optional.empty();
    }

    private static boolean isCopy(JournalEntry entry, Sender sender) {
        return sender.isMonitor() && entry.hasSender();
    }

    private JournalEntry signed(JournalEntry entry, Sender sender) {
        boolean isOfNode = entry.hasNode() || entry.hasMinute();
        JournalEntry.Builder signed =
                entry.toBuilder().setSender(isOfNode ? EntrySender.getDefaultInstance() : sender.toMessage());
        if (entry.hasRelease()) {
            signed.getReleaseBuilder().setConfirmed(isSeen(entry, sender));
        }
        return signed.build();
    }

    /** Confirms the explanations whose releases have been seen since they arrived. */
    void confirmLate(long nowNanos, long nowMillis) {
        for (var each = unconfirmed.iterator(); each.hasNext(); ) {
            Unconfirmed waiting = each.next();
            if (isSeen(waiting.entry(), waiting.sender())) {
                store.put(signed(waiting.entry(), waiting.sender()), nowMillis);
                each.remove();
            } else if (nowNanos - waiting.sinceNanos() > CONFIRM_NANOS) {
                each.remove();
            }
        }
    }

    private boolean isSeen(JournalEntry entry, Sender sender) {
        return witnesses.stream().anyMatch(witness -> witness.confirms(entry.getRelease(), sender));
    }

    private static Optional<RefusedEntry.Builder> refusal(EntryRefusal reason, String text) {
        return Optional.of(RefusedEntry.newBuilder().setReason(reason).setText(text));
    }
}
