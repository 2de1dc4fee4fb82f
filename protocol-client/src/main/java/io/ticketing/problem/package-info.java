/** What went wrong as a value, and its words in English and German. */
@NullMarked
package io.ticketing.problem;

import org.jspecify.annotations.NullMarked;
