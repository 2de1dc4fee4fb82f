/** A cluster over time, and the parts of its chart that the console and the page of a test share. */
@NullMarked
package io.ticketing.app.drills.timeline;

import org.jspecify.annotations.NullMarked;
