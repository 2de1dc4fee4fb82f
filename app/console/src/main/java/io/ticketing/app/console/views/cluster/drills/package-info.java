/** The form, progress and results of drills, which measure what clients experience when a node fails. */
@NullMarked
package io.ticketing.app.console.views.cluster.drills;

import org.jspecify.annotations.NullMarked;
