package io.ticketing.app.console.views.overview.answers;

import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the console proposes to declare when the operator says that a finding is expected.
 *
 * @param use the use that would explain the finding, or empty if the longest hold is proposed instead
 */
record Proposal(KeyPattern pattern, Optional<KeyUse> use, Duration longestHold) {
    private static final Set<FindingKind> KINDS = Set.of(
            FindingKind.HANGING_HOLDER,
            FindingKind.DEAD_HOLDER,
            FindingKind.LEAK,
            FindingKind.SLOW_CLIENT,
            FindingKind.SLOWDOWN,
            FindingKind.UNRELEASED_LOCKS,
            FindingKind.DEGRADED,
            FindingKind.STARVATION);
    private static final List<Integer> ROUND_SECONDS = List.of(1, 2, 5, 10, 30, 60, 120, 300, 600, 1_800);
    private static final double MIN_LEADER_TERM_SECONDS = 10;
    private static final double SECONDS_PER_HOUR = 3_600;
    private static final double NANOS_PER_SECOND = 1e9;

    /** Returns whether a declaration could explain the finding. */
    static boolean existsFor(Finding finding) {
        return (KINDS.contains(finding.kind()) || mayBeLeader(finding))
                && (!finding.keys().isEmpty() || ownPattern(finding).isPresent());
    }

    /** Returns the proposal for a finding for which one {@linkplain #existsFor exists}. */
    static Proposal of(Finding finding, List<PatternSummary> known) {
        // A leader is never reported as hanging, so the keys that merely share its pattern are left out.
        KeyPattern pattern = mayBeLeader(finding) && finding.keys().size() == 1
                ? new KeyPattern(finding.keys().getFirst().text())
                : ownPattern(finding).orElseGet(() -> patternOf(finding, known));
        Optional<Double> heldSeconds = Stream.of("heldSeconds", "holdSeconds")
                .flatMap(name -> Stream.ofNullable(finding.evidence().get(name)))
                .map(Number::doubleValue)
                .findFirst()
                .or(() -> known.stream()
                        .filter(summary -> summary.pattern().equals(pattern))
                        .map(summary -> summary.balance().recent().get(Item.LONGEST_HOLD_NANOS) / NANOS_PER_SECOND)
                        .filter(seconds -> seconds > 0)
                        .findFirst());
        // The hold may still be running, so the proposal leaves it as much time again.
        return new Proposal(
                pattern,
                useOf(finding),
                heldSeconds.map(seconds -> roundedUp(2 * seconds)).orElse(Duration.ofMinutes(1)));
    }

    private static Optional<KeyPattern> ownPattern(Finding finding) {
        return finding.pattern().filter(pattern -> !pattern.equals(PatternAccounts.OTHERS));
    }

    private static KeyPattern patternOf(Finding finding, List<PatternSummary> known) {
        KeyPattern subject = new KeyPattern(finding.subject());
        Optional<Key> named = finding.keys().stream().filter(subject::matches).findFirst();
        if (named.isPresent() && subject.hasId()) {
            return subject;
        }
        Key key = named.orElse(finding.keys().getFirst());
        return known.stream()
                .map(PatternSummary::pattern)
                .filter(pattern -> pattern.matches(key))
                .max(Comparator.comparingInt(DeclaredKeys::specificity))
                .orElse(new KeyPattern(key.text()));
    }

    /** A leader would outlast any longest hold. Leaders that take turns before many standbys look like a hot key. */
    private static boolean mayBeLeader(Finding finding) {
        return (finding.kind() == FindingKind.HANGING_HOLDER
                        && !finding.evidence().containsKey("usualHoldSeconds"))
                || (finding.kind() == FindingKind.HOT_KEY
                        && finding.evidence().getOrDefault("holdSeconds", 0).doubleValue() >= MIN_LEADER_TERM_SECONDS);
    }

    private static Optional<KeyUse> useOf(Finding finding) {
        if (mayBeLeader(finding)) {
            return Optional.of(KeyUse.LEADER);
        }
        FindingKind kind = finding.kind();
        boolean isWaitedFor = finding.evidence().getOrDefault("waiting", 0).longValue() > 0;
        if (kind == FindingKind.LEAK || (kind == FindingKind.DEAD_HOLDER && !isWaitedFor)) {
            return Optional.of(KeyUse.MARKER);
        }
        // Failures are harm however long the holds may be. Only a job's clients expect to be turned away.
        boolean turnsAway = kind == FindingKind.STARVATION
                || kind == FindingKind.UNRELEASED_LOCKS
                || finding.evidence().containsKey("failureShare");
        return turnsAway ? Optional.of(KeyUse.JOB) : Optional.empty();
    }

    private static Duration roundedUp(double seconds) {
        return ROUND_SECONDS.stream()
                .filter(round -> round >= seconds)
                .findFirst()
                .map(Duration::ofSeconds)
                .orElse(Duration.ofHours((long) Math.ceil(seconds / SECONDS_PER_HOUR)));
    }
}
