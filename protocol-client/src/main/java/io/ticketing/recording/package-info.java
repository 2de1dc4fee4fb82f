/**
 * The file formats of recordings, which the server and the console share. This package is internal. See
 * {@code docs/recordings.md}.
 */
@NullMarked
package io.ticketing.recording;

import org.jspecify.annotations.NullMarked;
