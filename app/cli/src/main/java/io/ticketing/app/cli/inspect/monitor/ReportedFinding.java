package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.protocol.KeyText;

/**
 * An active finding as the monitor reports it. Alerts are told apart by their labels, so everything but the finding
 * itself stays as it was when the finding began. Instances are immutable.
 *
 * @param finding the finding as it was last diagnosed
 * @param subject the subject, as unescaped user text
 * @param link leads to the moment at which the finding began or last became more severe
 */
record ReportedFinding(Finding finding, String subject, String team, String link) {
    /** Returns a heading such as "Hanging holder: refund:batch". */
    String title(FindingFormatter formatter) {
        return formatter.title(finding) + (subject.isEmpty() ? "" : ": " + KeyText.escaped(subject));
    }
}
