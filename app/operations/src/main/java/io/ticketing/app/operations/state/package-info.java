/**
 * The console's state: immutable values that one reducer updates on one thread. This package uses neither JavaFX nor
 * the network.
 */
@NullMarked
package io.ticketing.app.operations.state;

import org.jspecify.annotations.NullMarked;
