/**
 * Checks step by step whether a server can be used, and reports why not. The checks work from outside the server, as
 * any client does. See {@code docs/troubleshooting.md}.
 */
@NullMarked
package io.ticketing.app.operations.support.doctor;

import org.jspecify.annotations.NullMarked;
