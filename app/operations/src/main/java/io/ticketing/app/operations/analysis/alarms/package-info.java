/**
 * Detects which thresholds are exceeded, and from when to when. This package does not depend on the user interface or
 * the network, and the time is passed in with each call.
 */
@NullMarked
package io.ticketing.app.operations.analysis.alarms;

import org.jspecify.annotations.NullMarked;
