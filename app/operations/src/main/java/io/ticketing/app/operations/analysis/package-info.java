/**
 * Analyses the events and keys of a server: which keys are contended, which clients wait for which, and what happened
 * when. This package does not depend on the user interface.
 */
@NullMarked
package io.ticketing.app.operations.analysis;

import org.jspecify.annotations.NullMarked;
