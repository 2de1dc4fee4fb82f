package io.ticketing.app.console.views.contention.routes;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.function.Consumer;

/**
 * Where the buttons of the Contention view lead.
 *
 * @param showKeys shows the keys that match a pattern
 * @param showTimeline shows the timeline of a key, a pattern or a client
 * @param connect opens the view for choosing a server
 */
public record ContentionRoutes(Consumer<KeyPattern> showKeys, Consumer<Subject> showTimeline, Runnable connect) {}
