package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.operations.analysis.findings.Finding;
import java.util.Optional;

/**
 * Something that has happened to a finding.
 *
 * @param reported the finding after the change, or as it was last reported if it has ended
 * @param told the finding as the diagnosis tells it now; empty if another finding has turned out to explain it
 */
record FindingChange(Change kind, ReportedFinding reported, Optional<Finding> told) {}
