/** Which keys hurt, and whom: waiters, waits, holds, refusals and expiries over a time. */
@NullMarked
package io.ticketing.app.ui.contention;

import org.jspecify.annotations.NullMarked;
