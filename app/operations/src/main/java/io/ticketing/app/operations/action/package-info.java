/** The operator's intents, and the runner that executes them by opening connections and sending requests. */
@NullMarked
package io.ticketing.app.operations.action;

import org.jspecify.annotations.NullMarked;
