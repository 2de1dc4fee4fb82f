/** The audit trail: an append-only file that records who did what to which lock, and with what outcome. */
@NullMarked
package io.ticketing.app.operations.action.audit;

import org.jspecify.annotations.NullMarked;
