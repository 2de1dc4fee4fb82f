/** Compares two recordings that are aligned at their starts. */
@NullMarked
package io.ticketing.app.compare;

import org.jspecify.annotations.NullMarked;
