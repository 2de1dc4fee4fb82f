/** Writes observer signals to recording files, and reads them back without a server. */
@NullMarked
package io.ticketing.app.recording;

import org.jspecify.annotations.NullMarked;
