package io.ticketing.server.journal;

import static io.ticketing.observer.proto.EntryRefusal.ENTRY_REFUSAL_MALFORMED;
import static io.ticketing.observer.proto.EntryRefusal.ENTRY_REFUSAL_TOO_FREQUENT;
import static io.ticketing.observer.proto.EntryRefusal.ENTRY_REFUSAL_TOO_LARGE;
import static io.ticketing.observer.proto.EntryRefusal.ENTRY_REFUSAL_UNAUTHORISED;

import io.ticketing.observer.EntryKey;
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
    /** The size of an explanation or a note. */
    static final int MAX_OPERATOR_BYTES = 8 * 1024;

    private static final int SIGNATURE_BYTES = 256;
    private static final int MAX_UNCONFIRMED = 1_024;
    private static final long CONFIRM_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final JournalStore store;
    private final JournalAccess access;
    private final ClientHosts clients;
    private final WriteRates rates = new WriteRates();
    private final List<SeenReleases> witnesses = new ArrayList<>();

    /** The explanations that may have overtaken their releases. */
    private final ArrayDeque<Unconfirmed> unconfirmed = new ArrayDeque<>();

    private record Unconfirmed(JournalEntry entry, Sender sender, long sinceNanos) {}

    EntryIntake(JournalStore store, JournalAccess access, ClientHosts clients) {
        this.store = store;
        this.access = access;
        this.clients = clients;
    }

    /** Returns whether the entry is of a kind that operators write, and so needs no seat. */
    static boolean isOfOperator(JournalEntry entry) {
        return entry.hasRelease() || entry.hasNote();
    }

    void addWitness(SeenReleases witness) {
        witnesses.add(witness);
    }

    /** Returns whether an entry would be refused only because its release has not been seen, or not yet. */
    boolean awaitsRelease(WriteJournal write, Sender sender) {
        return sender.right() == Sender.Right.SEEN_RELEASES
                && write.getEntriesList().stream()
                        .anyMatch(entry ->
                                entry.hasRelease() && releaseOf(entry, sender).isEmpty());
    }

    JournalReceipt take(WriteJournal write, Sender sender, boolean isJudge, long nowNanos, long wallMillis) {
        JournalReceipt.Builder receipt = JournalReceipt.newBuilder().setId(write.getId());
        for (int index = 0; index < write.getEntriesCount(); index++) {
            JournalEntry entry = write.getEntries(index);
            // A monitor of 0.6.0 sends its copies without their ages.
            long ageMillis = index < write.getAgeSecondsCount()
                    ? TimeUnit.SECONDS.toMillis(Integer.toUnsignedLong(write.getAgeSeconds(index)))
                    : isCopy(entry, sender) ? JournalRules.ageMillisByDate(entry, wallMillis) : 0;
            Optional<RefusedEntry.Builder> refused = faultOf(entry, sender)
                    .or(() -> lackOfRight(entry, sender, isJudge))
                    .or(() -> put(entry, sender, nowNanos, ageMillis));
            if (refused.isPresent()) {
                receipt.addRefused(refused.get().setIndex(index));
            }
        }
        return receipt.build();
    }

    private static Optional<RefusedEntry.Builder> faultOf(JournalEntry entry, Sender sender) {
        int maxBytes = isOfOperator(entry) ? MAX_OPERATOR_BYTES : JournalRules.MAX_ENTRY_BYTES;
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
        return entry.hasNote() ? faultOfNote(entry.getNote().getText()) : Optional.empty();
    }

    private static Optional<RefusedEntry.Builder> faultOfNote(String text) {
        int length = text.codePointCount(0, text.length());
        if (length > JournalRules.MAX_NOTE_LENGTH) {
            return refusal(
                    ENTRY_REFUSAL_TOO_LARGE,
                    "The note has " + length + " characters, and the journal takes at most "
                            + JournalRules.MAX_NOTE_LENGTH + ". Shorten it.");
        }
        return text.isBlank() ? refusal(ENTRY_REFUSAL_MALFORMED, "A note needs a text.") : Optional.empty();
    }

    private Optional<RefusedEntry.Builder> lackOfRight(JournalEntry entry, Sender sender, boolean isJudge) {
        if (isJudge || (sender.isMonitor() && onlyMarksPages(entry))) {
            return Optional.empty();
        }
        if (entry.hasNote()) {
            return lackOfRightToNote(sender);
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
                releaseOf(entry, sender).isPresent()
                        ? Optional.empty()
                        : refusal(
                                ENTRY_REFUSAL_UNAUTHORISED,
                                "This server cannot check a client token, and saw no release of the lock that "
                                        + sender.host()
                                        + " may explain. Reach its client port and its observer port by the same route.");
            case NOTHING ->
                refusal(
                        ENTRY_REFUSAL_UNAUTHORISED,
                        "Explaining a release needs a client token that this server accepts. An observer token can"
                                + " only read.");
        };
    }

    /** Whoever could release a lock could also explain that, and so may write a note. */
    private Optional<RefusedEntry.Builder> lackOfRightToNote(Sender sender) {
        return switch (sender.right()) {
            case EVERYTHING, RELEASES -> Optional.empty();
            case SEEN_RELEASES ->
                clients.includes(sender.host())
                        ? Optional.empty()
                        : refusal(
                                ENTRY_REFUSAL_UNAUTHORISED,
                                "This server cannot check a client token, so it takes a note only from a host that is"
                                        + " connected to its client port, and " + sender.host() + " is not. Connect"
                                        + " to that port with the right token, by the same route as to the observer"
                                        + " port, and try again in a few seconds.");
            case NOTHING ->
                refusal(
                        ENTRY_REFUSAL_UNAUTHORISED,
                        "A note needs a client token that this server accepts. An observer token can only read.");
        };
    }

    /** A monitor that stands by may mark which pages it has printed, so that it does not repeat them after a restart. */
    private boolean onlyMarksPages(JournalEntry entry) {
        return entry.hasIncident()
                && store.find(EntryKey.of(entry))
                        .filter(known -> known.getIncident().toBuilder()
                                .clearAnnounced()
                                .build()
                                .equals(entry.getIncident().toBuilder()
                                        .clearAnnounced()
                                        .build()))
                        .isPresent();
    }

    private String adviceForMonitors() {
        String where = SecretName.MONITOR_TOKEN.variable() + " or " + SecretName.MONITOR_TOKEN.fileOption();
        return access.takesMonitors()
                ? "The monitor token is missing or wrong. Give the monitor this server's token with " + where + "."
                : "This server has no monitor token, so only its built-in monitor can write. Give the server and the"
                        + " monitor the same token with " + where + ".";
    }

    private Optional<RefusedEntry.Builder> put(JournalEntry written, Sender sender, long nowNanos, long ageMillis) {
        boolean isCopy = isCopy(written, sender);
        Sender author = isCopy ? Sender.ofCopy(written.getSender()) : sender;
        JournalEntry entry = isCopy ? written : signed(written, sender);
        boolean isNews = store.lacks(entry);
        WriteRates.Rate rate = isOfOperator(entry) && !isCopy ? WriteRates.Rate.OPERATOR : WriteRates.Rate.MONITOR;
        if (isNews && !rates.take(sender.host(), rate, entry, nowNanos)) {
            return refusal(
                    ENTRY_REFUSAL_TOO_FREQUENT,
                    sender.host() + " writes entries of this kind too fast. Send the entry again in a second.");
        }
        // A follower sees no release, so the leader also confirms the copy of what only a follower has got.
        boolean isUnconfirmed = entry.hasRelease() && !entry.getRelease().getConfirmed();
        if ((isUnconfirmed && confirm(entry, author, nowNanos)) || !isNews) {
            return Optional.empty();
        }
        store.put(entry, TimeUnit.NANOSECONDS.toMillis(nowNanos) - ageMillis);
        if (isUnconfirmed) {
            unconfirmed.add(new Unconfirmed(entry, author, nowNanos));
            if (unconfirmed.size() > MAX_UNCONFIRMED) {
                unconfirmed.remove();
            }
        }
        return Optional.empty();
    }

    private static boolean isCopy(JournalEntry entry, Sender sender) {
        return sender.isMonitor() && entry.hasSender();
    }

    private static JournalEntry signed(JournalEntry entry, Sender sender) {
        boolean isOfNode = entry.hasNode() || entry.hasMinute();
        JournalEntry.Builder signed =
                entry.toBuilder().setSender(isOfNode ? EntrySender.getDefaultInstance() : sender.toMessage());
        if (entry.hasRelease()) {
            signed.getReleaseBuilder().clearConfirmed().clearReleaserHost();
        }
        return signed.build();
    }

    /** Confirms the explanations whose releases have been seen since they arrived. */
    void confirmLate(long nowNanos) {
        unconfirmed.removeIf(waiting -> confirm(waiting.entry(), waiting.sender(), nowNanos)
                || nowNanos - waiting.sinceNanos() > CONFIRM_NANOS);
    }

    /** Stores the explanation as confirmed if this node has seen its release, and returns whether it has. */
    private boolean confirm(JournalEntry entry, Sender sender, long nowNanos) {
        Optional<ExplainableRelease> seen = releaseOf(entry, sender);
        seen.ifPresent(release -> {
            release.noteExplained(entry.getId(), sender);
            JournalEntry.Builder confirmed = entry.toBuilder();
            confirmed
                    .getReleaseBuilder()
                    .setConfirmed(true)
                    .setReleaserHost(release.host().equals(sender.host()) ? "" : release.host());
            store.put(confirmed.build(), TimeUnit.NANOSECONDS.toMillis(nowNanos));
        });
        return seen.isPresent();
    }

    /** Returns the release that this sender may explain with this entry. */
    private Optional<ExplainableRelease> releaseOf(JournalEntry entry, Sender sender) {
        return witnesses.stream()
                .flatMap(witness -> witness.find(entry.getRelease()).stream())
                .filter(release -> release.takes(entry.getId(), sender))
                .findFirst();
    }

    private static Optional<RefusedEntry.Builder> refusal(EntryRefusal reason, String text) {
        return Optional.of(RefusedEntry.newBuilder().setReason(reason).setText(text));
    }
}
