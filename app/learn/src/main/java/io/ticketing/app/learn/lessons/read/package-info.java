/** Reads scenario files, and finds those that are bundled with the program. */
@NullMarked
package io.ticketing.app.learn.lessons.read;

import org.jspecify.annotations.NullMarked;
