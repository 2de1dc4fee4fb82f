/** A demo server that learners join with clients of their own. */
@NullMarked
package io.ticketing.app.ui.classroom;

import org.jspecify.annotations.NullMarked;
