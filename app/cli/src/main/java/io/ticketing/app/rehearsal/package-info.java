/** The program run once while it is built, for Java to keep what it loaded and how it ran. */
@NullMarked
package io.ticketing.app.rehearsal;

import org.jspecify.annotations.NullMarked;
