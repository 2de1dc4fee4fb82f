/** Tells ahead of time that certificates end. */
@NullMarked
package io.ticketing.server.certificate;

import org.jspecify.annotations.NullMarked;
