/** Starts external programs and tracks all processes that they start in turn. */
@NullMarked
package io.ticketing.app.operations.platform.process;

import org.jspecify.annotations.NullMarked;
