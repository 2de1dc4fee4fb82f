/** Builds a static HTML site from the Markdown pages in {@code docs}. */
@NullMarked
package io.ticketing.manual;

import org.jspecify.annotations.NullMarked;
