/** Starts the console and wires its state, its services and its window together. */
@NullMarked
package io.ticketing.app.console;

import org.jspecify.annotations.NullMarked;
