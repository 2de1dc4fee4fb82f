package io.ticketing.app.console.views.contention.routes;

import io.ticketing.app.console.status.FreeNotifier;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.function.Consumer;

/**
 * Where the buttons of the Contention view lead.
 *
 * @param showKeys shows the keys that match a pattern
 * @param showTimeline shows the timeline of a key, a pattern or a client
 * @param connect opens the view for choosing a server
 * @param free offers to tell when a pattern or a client is free
 */
public record ContentionRoutes(
        Consumer<KeyPattern> showKeys, Consumer<Subject> showTimeline, Runnable connect, FreeNotifier free) {}
