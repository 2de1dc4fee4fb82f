/** The commands that run a server or a relay, and manage the members of a cluster. */
@NullMarked
package io.ticketing.app.cli.servers;

import org.jspecify.annotations.NullMarked;
