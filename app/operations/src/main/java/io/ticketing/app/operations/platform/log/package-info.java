/** The destination and format of this program's log, for which no thread waits. See {@code docs/service.md}. */
@NullMarked
package io.ticketing.app.operations.platform.log;

import org.jspecify.annotations.NullMarked;
