/** Which figures are too high, since when and until when. Knows no screen and no network; time comes in with each call. */
@NullMarked
package io.ticketing.app.threshold;

import org.jspecify.annotations.NullMarked;
