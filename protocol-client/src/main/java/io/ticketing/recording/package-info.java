/**
 * The file formats of recordings, which store what happened to a server's locks. The server and the console share them.
 * This package is internal. See {@code docs/going-back.md}.
 */
@NullMarked
package io.ticketing.recording;

import org.jspecify.annotations.NullMarked;
