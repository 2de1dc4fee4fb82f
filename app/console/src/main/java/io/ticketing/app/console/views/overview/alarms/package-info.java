/**
 * Shows current and past alarms (when a threshold was exceeded, and by how much), and lets the user edit thresholds.
 */
@NullMarked
package io.ticketing.app.console.views.overview.alarms;

import org.jspecify.annotations.NullMarked;
