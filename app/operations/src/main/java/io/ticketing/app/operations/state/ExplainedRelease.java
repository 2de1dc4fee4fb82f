package io.ticketing.app.operations.state;

import com.google.protobuf.ByteString;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.observer.ClientAddress;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.ReleaseEntry;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A force release that its operator has explained in the journal. Texts are unescaped user text. Instances are immutable.
 *
 * @param atNanos by the local monotonic clock
 * @param operator the user name that the sender gave, which nobody has checked
 * @param tokenName the name of the client token that the sender proved, or empty
 * @param host where the explanation came from, or empty if that is unknown
 * @param releaserHost where the release itself came from, if that is known to be another host, or else empty
 * @param holder the address of the client that lost the lock
 * @param isConfirmed whether a node saw the release, and took this for its explanation. If not, show it only with such an event
 */
public record ExplainedRelease(
        Key key,
        long fencingToken,
        long atNanos,
        String operator,
        String tokenName,
        String host,
        String releaserHost,
        String reason,
        String holder,
        boolean isConfirmed) {
    private static final int MAX_REASON_LENGTH = 500;

    /** Of several explanations of one lock, the first in this order counts. */
    static final Comparator<JournalEntry> BEST_FIRST = Comparator.comparing(
                    (JournalEntry entry) -> !entry.getRelease().getConfirmed())
            .thenComparing(entry -> entry.getSender().getHost().isEmpty())
            .thenComparing(entry -> !entry.getRelease().getReleaserHost().isEmpty())
            .thenComparingLong(JournalEntry::getWrittenMillis)
            .thenComparing(JournalEntry::getId);

    /** Returns one explanation for each lock, the oldest first. A confirmed one comes before any other. */
    public static List<ExplainedRelease> allIn(Journal journal) {
        Set<List<Object>> locks = new HashSet<>();
        return journal.of(JournalEntry.KindCase.RELEASE).values().stream()
                .sorted(BEST_FIRST)
                .flatMap(entry -> of(entry, journal.clock()).stream())
                .filter(release -> locks.add(List.of(release.key(), release.fencingToken())))
                .sorted(Comparator.comparingLong(ExplainedRelease::atNanos))
                .toList();
    }

    static Optional<ExplainedRelease> of(JournalEntry entry, ClockMapping clock) {
        ReleaseEntry release = entry.getRelease();
        return Optional.ofNullable(Key.adopt(release.getKey().toByteArray()))
                .map(key -> new ExplainedRelease(
                        key,
                        release.getFencingToken(),
                        clock.nanosAt(entry.getWrittenMillis()),
                        OperatorText.name(release.getOperator()),
                        OperatorText.name(entry.getSender().getTokenName()),
                        OperatorText.name(entry.getSender().getHost()),
                        release.getReleaserHost(),
                        OperatorText.cut(release.getReason(), MAX_REASON_LENGTH),
                        release.getHolder(),
                        release.getConfirmed()));
    }

    /** Returns what a writer tells about a release, with its texts cut to what readers show. */
    public static ReleaseEntry.Builder entryOf(Key key, long fencingToken, String operator, String reason) {
        return ReleaseEntry.newBuilder()
                .setKey(ByteString.copyFrom(key.bytes()))
                .setFencingToken(fencingToken)
                .setOperator(OperatorText.name(operator))
                .setReason(OperatorText.cut(reason, MAX_REASON_LENGTH));
    }

    /** See {@link Author#who}. */
    public Problem who() {
        return new Author(operator, tokenName, host).who();
    }

    /** Names the operator as {@link #who} does, but without the host, for a place with little room. */
    public Problem name() {
        return new Author(operator, tokenName, host).name();
    }

    /** Returns the unescaped reason without quotation marks, so that no part of it can pass for the product's words. */
    public String quotableReason() {
        return OperatorText.quotable(reason);
    }

    /** Returns whether this release may have come from a client such as {@code 10.0.0.5} or {@code ops@10.0.0.5}. */
    public boolean mayBeFrom(String sender) {
        String name = ClientAddress.tokenName(sender);
        if (!name.isEmpty() && !tokenName.isEmpty() && !name.equals(tokenName)) {
            return false;
        }
        String from = releaserHost.isEmpty() ? host : releaserHost;
        // Events put an IPv6 address in brackets, and the journal does not.
        return from.isEmpty() || List.of(from, "[" + from + "]").contains(ClientAddress.withoutName(sender));
    }

    /** Returns whether both may be parts of one action, which can release many locks. */
    public boolean isAlike(ExplainedRelease other) {
        return operator.equals(other.operator)
                && tokenName.equals(other.tokenName)
                && host.equals(other.host)
                && reason.equals(other.reason);
    }

    /** Says who has released the lock and why, in one sentence that is escaped for display. */
    public Problem sentence() {
        return reason.isEmpty()
                ? AppProblem.of("released.unexplained", who())
                : AppProblem.of("released.explained", who(), KeyText.escaped(quotableReason()));
    }
}
