/**
 * Shows which keys are contended: waiters, waits, holds, refusals and expiries over a time window.
 */
@NullMarked
package io.ticketing.app.console.views.blocking.contention;

import org.jspecify.annotations.NullMarked;
