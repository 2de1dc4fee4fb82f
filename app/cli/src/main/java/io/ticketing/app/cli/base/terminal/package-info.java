/** Printing text, JSON and CSV to a terminal or a pipe. */
@NullMarked
package io.ticketing.app.cli.base.terminal;

import org.jspecify.annotations.NullMarked;
