/** Warns before certificates expire. */
@NullMarked
package io.ticketing.server.certificate;

import org.jspecify.annotations.NullMarked;
