/** The commands that acquire and release locks. */
@NullMarked
package io.ticketing.app.cli.locks;

import org.jspecify.annotations.NullMarked;
