/** What observers reported, line by line, and what of it stays on disk. */
@NullMarked
package io.ticketing.app.archive;

import org.jspecify.annotations.NullMarked;
