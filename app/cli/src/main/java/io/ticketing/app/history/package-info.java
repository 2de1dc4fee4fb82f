/** What observers reported, line by line, and what of it stays on disk. */
@NullMarked
package io.ticketing.app.history;

import org.jspecify.annotations.NullMarked;
