/** What observers saw, kept in a file and read again without any server. */
@NullMarked
package io.ticketing.app.recording;

import org.jspecify.annotations.NullMarked;
