/** The result and the verdict of a drill, and the files that keep them. */
@NullMarked
package io.ticketing.app.drills.results;

import org.jspecify.annotations.NullMarked;
