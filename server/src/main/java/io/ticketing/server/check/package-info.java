/** Checks whether a server would start, without starting it. See {@code docs/service.md}. */
@NullMarked
package io.ticketing.server.check;

import org.jspecify.annotations.NullMarked;
