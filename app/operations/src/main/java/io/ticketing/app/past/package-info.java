/** The past that servers keep: fetched as a recording, and joined to what the console sees live. */
@NullMarked
package io.ticketing.app.past;

import org.jspecify.annotations.NullMarked;
