/**
 * Tracks each wait and each hold from its start to its end. All statistics and the diagnosis get their input from this
 * package.
 */
@NullMarked
package io.ticketing.app.operations.analysis.locks;

import org.jspecify.annotations.NullMarked;
