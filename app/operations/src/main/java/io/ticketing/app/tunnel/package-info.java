/** Reaches servers through SSH, a command that forwards ports, or a SOCKS proxy. See {@code docs/tunnels.md}. */
@NullMarked
package io.ticketing.app.tunnel;

import org.jspecify.annotations.NullMarked;
