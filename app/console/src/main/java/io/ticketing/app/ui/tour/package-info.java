/** Three minutes through the console, on real things. */
@NullMarked
package io.ticketing.app.ui.tour;

import org.jspecify.annotations.NullMarked;
