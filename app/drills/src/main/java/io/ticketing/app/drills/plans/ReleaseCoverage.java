package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.clients.InjectedFault;
import io.ticketing.app.drills.faults.clients.InjectedFault.AfterRelease;
import java.util.List;

/**
 * How the moment just after a release was tested for the keys of one pattern.
 *
 * @param stalls how often a client was stalled at that moment
 * @param overlaps in how many of these stalls another process worked with the key
 * @param pausedOverlaps in how many of those the process was paused; in the others, only its reply was held back
 */
public record ReleaseCoverage(int stalls, int overlaps, int pausedOverlaps) {
    /** Counts among the faults that hit the keys. */
    static ReleaseCoverage of(PatternUse use, List<InjectedFault> hits) {
        List<AfterRelease> stalls =
                hits.stream().flatMap(fault -> fault.afterRelease().stream()).toList();
        List<AfterRelease> overlaps =
                stalls.stream().filter(stall -> use.includes(stall.passedOn())).toList();
        return new ReleaseCoverage(stalls.size(), overlaps.size(), (int)
                overlaps.stream().filter(AfterRelease::wasPaused).count());
    }
}
