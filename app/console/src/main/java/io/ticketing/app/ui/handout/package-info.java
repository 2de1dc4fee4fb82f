/** The lessons as HTML pages for students and for teachers. Writing a page needs no display. */
@NullMarked
package io.ticketing.app.ui.handout;

import org.jspecify.annotations.NullMarked;
