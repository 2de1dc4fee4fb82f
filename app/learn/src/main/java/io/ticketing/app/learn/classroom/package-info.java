/** The learners of a class, and the web page on which they compete for a real lock. */
@NullMarked
package io.ticketing.app.learn.classroom;

import org.jspecify.annotations.NullMarked;
