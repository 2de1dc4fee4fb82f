/** The options that name a server, and a command's view of that server. */
@NullMarked
package io.ticketing.app.cli.base.connection;

import org.jspecify.annotations.NullMarked;
