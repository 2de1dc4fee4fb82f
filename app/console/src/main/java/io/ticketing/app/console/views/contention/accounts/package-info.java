/** The tabs Patterns and Clients, which compare the account with its usual values and check the leases. */
@NullMarked
package io.ticketing.app.console.views.contention.accounts;

import org.jspecify.annotations.NullMarked;
