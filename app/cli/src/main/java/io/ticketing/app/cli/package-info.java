/** The top-level command, which parses a command line and lists the groups of commands. */
@NullMarked
package io.ticketing.app.cli;

import org.jspecify.annotations.NullMarked;
