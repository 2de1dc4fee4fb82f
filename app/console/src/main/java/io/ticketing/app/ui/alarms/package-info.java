/** Which thresholds are passed, and were: since when, until when, and by how much. */
@NullMarked
package io.ticketing.app.ui.alarms;

import org.jspecify.annotations.NullMarked;
