/** Plays a scenario in the simulated world or on a real server, and checks its expectations. */
@NullMarked
package io.ticketing.app.learn.lessons.run;

import org.jspecify.annotations.NullMarked;
