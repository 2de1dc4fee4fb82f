/** Represents charts as lists of shapes, so that they look the same on the screen and in a file. */
@NullMarked
package io.ticketing.app.operations.output.drawing;

import org.jspecify.annotations.NullMarked;
