/** Calls into the system's libraries. */
@NullMarked
package io.ticketing.app.foreign;

import org.jspecify.annotations.NullMarked;
