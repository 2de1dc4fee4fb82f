/** The model of what learners see: the class roster and example client code. */
@NullMarked
package io.ticketing.app.teaching;

import org.jspecify.annotations.NullMarked;
