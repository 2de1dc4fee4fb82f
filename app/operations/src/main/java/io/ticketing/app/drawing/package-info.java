/** Charts as lists of marks, the same on the screen and in a file. */
@NullMarked
package io.ticketing.app.drawing;

import org.jspecify.annotations.NullMarked;
