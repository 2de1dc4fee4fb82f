package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.Charges;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.state.NodeDisk;
import java.util.List;

/**
 * Tells the harm that slow disks cause from that of slow clients. A client learns of its grant only after the commit, so
 * slow flushes make every hold longer.
 */
public record DiskDelay(long flushNanos) {
    /** A grant may wait for the commit before its own, and each commit for two flushes. The rest is for the client's work. */
    private static final int FLUSHES_OF_A_HOLD = 6;

    private static final String FLUSH_SECONDS = "flushSeconds";

    /** Adds the evidence about these disks to a finding. */
    static Symptom addTo(Symptom symptom, List<NodeDisk> disks) {
        for (NodeDisk disk : disks) {
            String sentence = disk.fails() ? "disk.fails" : disk.hangs() ? "disk.hangs" : "disk.flushes";
            Object detail = disk.fails() ? disk.failure() : FindingMessage.span(disk.flushNanos());
            symptom.addSentence(sentence, disk.node().name(), detail);
        }
        return disks.isEmpty() ? symptom : symptom.seconds(FLUSH_SECONDS, NodeDisk.longestFlushNanos(disks));
    }

    /** Returns the delay of a finding of the kind {@link FindingKind#SLOW_DISK}. */
    public static DiskDelay of(Finding finding) {
        double seconds = finding.evidence().getOrDefault(FLUSH_SECONDS, 0).doubleValue();
        return new DiskDelay(Math.round(seconds * Check.SECOND));
    }

    /** Returns whether most of the harm is charged to holds that are no longer than the flushes make them. */
    public boolean explains(Charges charges) {
        return charges.shareOf(hold -> explains(hold.heldNanos())) >= Charges.MOST;
    }

    boolean explains(long heldNanos) {
        return heldNanos <= FLUSHES_OF_A_HOLD * flushNanos;
    }
}
