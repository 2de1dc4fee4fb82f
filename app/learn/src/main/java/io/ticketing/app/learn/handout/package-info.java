/** The lessons as HTML pages for students and for teachers. Writing a page needs no display. */
@NullMarked
package io.ticketing.app.learn.handout;

import org.jspecify.annotations.NullMarked;
