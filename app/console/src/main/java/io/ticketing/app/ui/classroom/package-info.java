/** A demo server that learners join with their own clients. */
@NullMarked
package io.ticketing.app.ui.classroom;

import org.jspecify.annotations.NullMarked;
