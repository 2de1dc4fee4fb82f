/** Starts the console: puts store, services and window together. */
@NullMarked
package io.ticketing.app.console;

import org.jspecify.annotations.NullMarked;
