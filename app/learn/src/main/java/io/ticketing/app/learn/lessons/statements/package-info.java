/** The statements of the specification, and the moves with which a teacher's actors provoke each of them. */
@NullMarked
package io.ticketing.app.learn.lessons.statements;

import org.jspecify.annotations.NullMarked;
