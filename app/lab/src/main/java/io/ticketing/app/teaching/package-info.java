/** The example client code that learners see. */
@NullMarked
package io.ticketing.app.teaching;

import org.jspecify.annotations.NullMarked;
