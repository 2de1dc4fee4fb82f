/** How the program speaks: the strings of each feature in English and German, and figures as the locale writes them. */
@NullMarked
package io.ticketing.app.words;

import org.jspecify.annotations.NullMarked;
