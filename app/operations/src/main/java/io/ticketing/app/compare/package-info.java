/** What differs between two recordings, aligned from their beginnings. */
@NullMarked
package io.ticketing.app.compare;

import org.jspecify.annotations.NullMarked;
