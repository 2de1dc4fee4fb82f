/** Writes the commands that users paste into a shell. This package is internal. */
@NullMarked
package io.ticketing.shell;

import org.jspecify.annotations.NullMarked;
