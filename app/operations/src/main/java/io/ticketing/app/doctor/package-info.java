/**
 * Finds out step by step why a server cannot be used, or that it can. Looks from outside, as any client does. Source:
 * {@code docs/troubleshooting.md}.
 */
@NullMarked
package io.ticketing.app.doctor;

import org.jspecify.annotations.NullMarked;
