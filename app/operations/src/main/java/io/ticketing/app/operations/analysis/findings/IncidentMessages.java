package io.ticketing.app.operations.analysis.findings;

/** What a finding says when it is told as the cause of a recorded incident. */
public final class IncidentMessages {
    public static final FindingMessage NO_ACTION = FindingMessage.of("ended.advice");
    public static final FindingMessage STILL_OPEN = FindingMessage.of("ended.advice.open");
    public static final FindingMessage ENDED = FindingMessage.of("ended.advice.incident");
    public static final FindingMessage END_UNKNOWN = FindingMessage.of("ended.advice.unknown");
    public static final FindingMessage UNTOLD = FindingMessage.of("incident.untold");

    private IncidentMessages() {}
}
