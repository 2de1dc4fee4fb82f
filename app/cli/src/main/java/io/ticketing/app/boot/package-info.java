/** The main class, and what it makes of the standard streams. */
@NullMarked
package io.ticketing.app.boot;

import org.jspecify.annotations.NullMarked;
