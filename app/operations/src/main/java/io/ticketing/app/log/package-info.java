/** Where this program's log goes, and how its lines look. Source: {@code docs/service.md}, the log. */
@NullMarked
package io.ticketing.app.log;

import org.jspecify.annotations.NullMarked;
