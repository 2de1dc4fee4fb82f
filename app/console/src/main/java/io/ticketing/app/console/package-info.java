/** Starts the console and wires the store, the services and the window together. */
@NullMarked
package io.ticketing.app.console;

import org.jspecify.annotations.NullMarked;
