package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.protocol.Key;
import java.util.Optional;

/**
 * An incident that no finding explains. It becomes a finding itself, so that whoever is paged never sees a calm console.
 *
 * @param key the key that suffers, unless the whole pattern or a host does
 * @param sentence says who suffers how much
 * @param holder the host whose holds bear most of the harm, or an empty string
 */
public record UnexplainedIncident(
        PatternAccount pattern, Optional<Key> key, long sinceNanos, FindingMessage sentence, String holder) {}
