/** The command palette, which finds any command by typing. */
@NullMarked
package io.ticketing.app.console.shell.palette;

import org.jspecify.annotations.NullMarked;
