/** A demo server that learners join with their own clients. */
@NullMarked
package io.ticketing.app.console.views.learn.classroom;

import org.jspecify.annotations.NullMarked;
