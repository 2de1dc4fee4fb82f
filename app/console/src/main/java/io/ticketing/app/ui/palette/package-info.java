/** The command palette: everything that can be done, found by typing. */
@NullMarked
package io.ticketing.app.ui.palette;

import org.jspecify.annotations.NullMarked;
