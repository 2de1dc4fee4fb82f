/** The commands that show locks and their contention, live or from a recording. */
@NullMarked
package io.ticketing.app.cli.inspect;

import org.jspecify.annotations.NullMarked;
