/** The description of a server to connect to, and the network that reaches it. */
@NullMarked
package io.ticketing.app.operations.connection;

import org.jspecify.annotations.NullMarked;
