package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientActivity.Hold;
import io.ticketing.app.drills.faults.clients.ClientFault;
import io.ticketing.app.drills.faults.clients.InjectedFault;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the keys of one pattern have gone through in a run.
 *
 * @param faults the kinds of faults that hit a request for the keys
 * @param stalls how often a holder was paused during its work
 * @param overlaps the time from the grant to the pause, in rising order, for each stall in which the key got a second holder
 * @param isLeftOut whether a thorough plan had no more time or room for all its faults
 * @param isInUse whether the keys were used after the last fault
 * @param isAbandoned whether the keys were in regular use, and the drill has waited for them in vain at the end
 */
public record PatternCoverage(
        PatternUse use,
        Set<ClientFault> faults,
        int stalls,
        List<Duration> overlaps,
        ReleaseCoverage afterRelease,
        boolean isLeftOut,
        boolean isInUse,
        boolean isAbandoned) {

    /** Reads the faults that hit the keys from the record. The last fault of the run was over at {@code quietNanos}. */
    static PatternCoverage of(
            PatternUse use, ClientActivity activity, long quietNanos, boolean isLeftOut, boolean isAbandoned) {
        List<InjectedFault> hits = activity.faults().stream()
                .filter(fault -> fault.hit() && use.includes(fault.keys()))
                .toList();
        List<InjectedFault> stalls = hits.stream()
                .filter(fault -> fault.fault() == ClientFault.PAUSE
                        && fault.afterRelease().isEmpty())
                .toList();
        return new PatternCoverage(
                use,
                hits.stream().map(InjectedFault::fault).collect(Collectors.toUnmodifiableSet()),
                stalls.size(),
                stalls.stream()
                        .flatMap(stall -> overlapOf(stall, use, activity).stream())
                        .sorted()
                        .toList(),
                ReleaseCoverage.of(use, hits),
                isLeftOut,
                use.isInUseSince(quietNanos, activity),
                isAbandoned);
    }

    /** Returns how far into its work the holder was paused, if a key of the pattern was granted again meanwhile. */
    static Optional<Duration> overlapOf(InjectedFault stall, PatternUse use, ClientActivity activity) {
        return stall.client().stream()
                .boxed()
                .flatMap(id -> activity.client(id).stream())
                .flatMap(client -> client.holds().reversed().stream())
                .filter(hold -> stall.token().equals(OptionalLong.of(hold.token())))
                .findFirst()
                .filter(hold -> wasTakenOver(hold, use, activity))
                .map(hold -> Duration.ofNanos(stall.startNanos().orElseThrow() - hold.receivedNanos()));
    }

    /** A takeover names only the first key that a key set lost. The others show in the grants before its release. */
    private static boolean wasTakenOver(Hold hold, PatternUse use, ClientActivity activity) {
        List<Key> keys = hold.keys().stream().filter(use.pattern()::matches).toList();
        return hold.takeover()
                .filter(first -> keys.contains(first.key())
                        || activity.clients().stream()
                                .flatMap(client -> client.holds().stream())
                                .anyMatch(next -> next.token() != hold.token()
                                        && next.grantedNanos() >= first.atNanos()
                                        && next.grantedNanos()
                                                < hold.releasedNanos().orElse(Long.MAX_VALUE)
                                        && !Collections.disjoint(next.keys(), keys)))
                .isPresent();
    }

    /** Returns the longest stretch of the usual work in which no stall met a second holder, if any stall did. */
    public Optional<Duration> widestWindow() {
        return use.work().filter(_ -> !overlaps.isEmpty()).map(work -> {
            Duration widest = work.minus(overlaps.getLast());
            Duration before = Duration.ZERO;
            for (Duration moment : overlaps) {
                widest = Collections.max(List.of(widest, moment.minus(before)));
                before = moment;
            }
            // A stall can hit a hold that lasts longer than usual.
            return Collections.min(List.of(widest, work));
        });
    }

    /** Returns whether a thorough plan with more stalls than these would try further moments. */
    public boolean hasMomentsBeyond(int plannedStalls) {
        return isLeftOut
                || use.work()
                        .filter(work -> Moments.roomIn(work) > plannedStalls)
                        .isPresent();
    }
}
