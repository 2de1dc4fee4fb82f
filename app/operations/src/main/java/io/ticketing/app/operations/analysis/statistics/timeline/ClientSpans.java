package io.ticketing.app.operations.analysis.statistics.timeline;

import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import java.util.List;

/** The holds and waits that one client has in a timeline, over all its connections. Instances are immutable. */
public record ClientSpans(ClientSnapshot client, List<LockSpan> spans) {}
