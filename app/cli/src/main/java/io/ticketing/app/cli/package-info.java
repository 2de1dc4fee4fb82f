/** The command line, with one class for each command. See {@code docs/command-line.md}. */
@NullMarked
package io.ticketing.app.cli;

import org.jspecify.annotations.NullMarked;
