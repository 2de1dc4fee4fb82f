/** The forms for acquiring and releasing keys by hand, and the list of requests with their status. */
@NullMarked
package io.ticketing.app.ui.requests;

import org.jspecify.annotations.NullMarked;
