/** The tab Blockers, which shows each holder with the clients that it blocks, and a heat map of keys. */
@NullMarked
package io.ticketing.app.console.views.contention.blockers;

import org.jspecify.annotations.NullMarked;
