/** The first glance: what is wrong, since when and because of whom; also for a screen on the wall. */
@NullMarked
package io.ticketing.app.ui.overview;

import org.jspecify.annotations.NullMarked;
