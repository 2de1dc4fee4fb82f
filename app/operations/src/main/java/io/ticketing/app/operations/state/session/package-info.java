/** The connections to a server, which follow the state of a store and feed it. */
@NullMarked
package io.ticketing.app.operations.state.session;

import org.jspecify.annotations.NullMarked;
