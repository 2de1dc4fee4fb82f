/** A failover test by hand: its one record, the page and the plan that are made of it, and its repetition. */
@NullMarked
package io.ticketing.app.drills.byhand;

import org.jspecify.annotations.NullMarked;
