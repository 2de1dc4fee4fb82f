/** Represents errors as values with a code, and formats their messages in English or German. */
@NullMarked
package io.ticketing.problem;

import org.jspecify.annotations.NullMarked;
