package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.Cut;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.state.CommitStall;
import io.ticketing.app.operations.state.NodeDisk;
import io.ticketing.app.operations.state.Nodes;
import java.util.List;

/** Finds disks that delay every grant, and disks that would as soon as the cluster needs them. */
final class SlowDiskCheck implements Check {
    /** A disk that is slow for less time may only be busy with a snapshot. */
    private static final long LASTING_NANOS = 10 * SECOND;

    private long slowSinceNanos = Long.MAX_VALUE;

    @Override
    public void examine(CheckRound now) {
        Nodes nodes = now.state().nodes();
        List<NodeDisk> slow = NodeDisk.where(nodes, NodeDisk::isSlow);
        slowSinceNanos = slow.isEmpty() ? Long.MAX_VALUE : Math.min(slowSinceNanos, now.nanos());
        if (slow.isEmpty() || CommitStall.of(nodes).isPresent()) {
            return;
        }
        boolean delays = NodeDisk.areNeeded(slow, nodes);
        boolean isWarning = delays && now.nanos() - slowSinceNanos >= LASTING_NANOS;
        List<String> names = NodeDisk.names(slow);
        long flushNanos = NodeDisk.longestFlushNanos(slow);
        Symptom symptom = new Symptom(
                        FindingKind.SLOW_DISK, "", isWarning ? Severity.WARNING : Severity.NOTICE, slowSinceNanos)
                .withSubject(String.join(",", names))
                .withIntensity((double) flushNanos)
                .addSentence(delays ? "disk.delays" : "disk.spare", names, names.size())
                .withAdvice(new NextStep.ShowNodes(), "disk.advice.slow", names);
        DiskDelay.addTo(symptom, slow);
        DiskDelay delay = new DiskDelay(flushNanos);
        // The later checks would blame the clients for the longer holds.
        List<Cut> victims = isWarning ? victimsOf(delay, now) : List.of();
        if (victims.isEmpty()) {
            now.report(symptom);
        } else {
            now.reportHarm(symptom, victims, victims, grant -> delay.explains(grant.heldNanos()));
        }
    }

    private static List<Cut> victimsOf(DiskDelay delay, CheckRound now) {
        return now.unexplainedHarm().stream()
                .filter(cut -> delay.explains(cut.chargesSince(now.nanos() - TimeWindow.MINUTE.nanos())))
                .toList();
    }
}
