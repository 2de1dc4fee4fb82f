/** Tells ahead of time that certificates end. */
@NullMarked
package io.ticketing.server.expiry;

import org.jspecify.annotations.NullMarked;
