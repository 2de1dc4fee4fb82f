/** The command palette, which finds any command by typing. */
@NullMarked
package io.ticketing.app.ui.palette;

import org.jspecify.annotations.NullMarked;
