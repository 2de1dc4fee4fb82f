/** Localisation: the strings of each feature in English and German, and the formatting of numbers and times. */
@NullMarked
package io.ticketing.app.operations.platform.words;

import org.jspecify.annotations.NullMarked;
