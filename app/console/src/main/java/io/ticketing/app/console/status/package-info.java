/** The bars above and below the views, which show the server, the state of the connection to it, and notices. */
@NullMarked
package io.ticketing.app.console.status;

import org.jspecify.annotations.NullMarked;
