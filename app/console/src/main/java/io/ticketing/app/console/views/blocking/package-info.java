/**
 * The Blocking view, which shows holders with the clients that they block, and a heat map of keys. It also contains the
 * contention statistics and the wait graph.
 */
@NullMarked
package io.ticketing.app.console.views.blocking;

import org.jspecify.annotations.NullMarked;
