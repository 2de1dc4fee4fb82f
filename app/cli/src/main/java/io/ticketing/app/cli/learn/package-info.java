/** The commands that list, run and print lessons and puzzles. */
@NullMarked
package io.ticketing.app.cli.learn;

import org.jspecify.annotations.NullMarked;
