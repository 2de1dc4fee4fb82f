package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.state.NodeDisk;
import java.util.List;

/** Adds the evidence about disks to a finding. */
final class DiskSentences {
    static final String FLUSH_SECONDS = "flushSeconds";

    private DiskSentences() {}

    /** Says for each disk why it cannot be written, or else how long its flushes take. */
    static Symptom addTo(Symptom symptom, List<NodeDisk> disks) {
        for (NodeDisk disk : disks) {
            String name = disk.node().name();
            if (disk.fails()) {
                symptom.addSentence("disk.fails", name, disk.failure());
            } else {
                symptom.addSentence(
                        disk.hangs() ? "disk.hangs" : "disk.flushes", name, FindingMessage.span(disk.flushNanos()));
            }
        }
        return disks.isEmpty() ? symptom : symptom.seconds(FLUSH_SECONDS, NodeDisk.longestFlushNanos(disks));
    }
}
