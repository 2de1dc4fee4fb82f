package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import java.util.Set;
import java.util.function.Function;

/** What can go wrong in a mixed run, with the kinds of finding that would be a true account of it. */
enum Disturbance {
    HANG(HolderFaults::hang, FindingKind.HANGING_HOLDER),
    HUNG_JOB(HolderFaults::hungJob, FindingKind.HANGING_HOLDER),
    DEAD_LEADER(HolderFaults::deadLeader, FindingKind.DEAD_HOLDER),
    CRASH(HolderFaults::crash, FindingKind.DEAD_HOLDER),
    CRASH_LOOP(HolderFaults::crashLoop, FindingKind.UNRELEASED_LOCKS),
    FORGOTTEN_RELEASES(HolderFaults::forgottenReleases, FindingKind.UNRELEASED_LOCKS),
    SHORT_DEADLOCKS(HolderFaults::shortDeadlocks, FindingKind.DEADLOCK),
    CHAIN(HolderFaults::chain, FindingKind.HANGING_HOLDER),
    SLOW_CLIENT(LoadChanges::slowClient, FindingKind.SLOW_CLIENT),
    SLOWDOWN(LoadChanges::slowdown, FindingKind.SLOWDOWN),
    HOT_KEY(LoadChanges::hotKey, FindingKind.HOT_KEY),
    SLOW_TENANT(LoadChanges::slowTenant, FindingKind.SLOWDOWN, FindingKind.HOT_KEY),
    BUSY_TENANT(LoadChanges::busyTenant, FindingKind.HOT_KEY),
    INNER_HANG(HolderFaults::innerHang, FindingKind.HANGING_HOLDER),
    INNER_SLOW_CLIENT(LoadChanges::innerSlowClient, FindingKind.SLOW_CLIENT),
    POLLED_HANG(HolderFaults::polledHang, FindingKind.HANGING_HOLDER),
    POLLED_SLOWDOWN(LoadChanges::polledSlowdown, FindingKind.SLOWDOWN),
    /** Until its lease ends, a forgotten slot cannot be told from one whose holder hangs. */
    FORGOTTEN_SLOTS(HolderFaults::forgottenSlots, FindingKind.UNRELEASED_LOCKS, FindingKind.HANGING_HOLDER),
    SLOW_SLOTS(LoadChanges::slowSlots, FindingKind.SLOWDOWN),
    HUNG_RENEWING_LEADER(HolderFaults::hungRenewingLeader, FindingKind.HANGING_HOLDER),
    HUNG_KEY_SET(HolderFaults::hungKeySet, FindingKind.HANGING_HOLDER),

    // No kind describes the following ones, so it is also right to name no cause.
    SHORTENED_WAITS(LoadChanges::shortenedWaits, FindingKind.DEGRADED),
    RISING_LOAD(LoadChanges::risingLoad, FindingKind.DEGRADED),
    SHRINKING_KEY_SPACE(LoadChanges::shrinkingKeySpace, FindingKind.DEGRADED, FindingKind.HOT_KEY),
    DRIFT(LoadChanges::drift, FindingKind.DEGRADED, FindingKind.SLOWDOWN),
    STALLS(LoadChanges::stalls, FindingKind.DEGRADED, FindingKind.SLOWDOWN),
    HEAVY_TAIL(LoadChanges::heavyTail, FindingKind.DEGRADED, FindingKind.SLOWDOWN);

    @SuppressWarnings("ImmutableEnumChecker") // It refers to a static method.
    private final Function<Mix, Runnable> preparation;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<FindingKind> kinds;

    Disturbance(Function<Mix, Runnable> preparation, FindingKind... kinds) {
        this.preparation = preparation;
        this.kinds = Set.of(kinds);
    }

    /** Adds healthy applications that this can happen to, and returns the action that makes it happen. */
    Runnable prepare(Mix mix) {
        return preparation.apply(mix);
    }

    boolean isExplainedBy(Finding finding) {
        return kinds.contains(finding.kind());
    }
}
