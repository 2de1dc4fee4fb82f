/** The rules that decide which requests and locks belong to one client, and how sure that is. */
@NullMarked
package io.ticketing.app.operations.state.clients;

import org.jspecify.annotations.NullMarked;
