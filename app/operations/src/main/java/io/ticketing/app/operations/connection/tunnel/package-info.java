/** Reaches servers through SSH, a command that forwards ports, or a SOCKS proxy. See {@code docs/tunnels.md}. */
@NullMarked
package io.ticketing.app.operations.connection.tunnel;

import org.jspecify.annotations.NullMarked;
