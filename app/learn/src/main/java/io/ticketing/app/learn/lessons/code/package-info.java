/** The example client code that learners see. */
@NullMarked
package io.ticketing.app.learn.lessons.code;

import org.jspecify.annotations.NullMarked;
