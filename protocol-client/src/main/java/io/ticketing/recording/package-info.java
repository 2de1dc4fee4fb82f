/** The bytes of recordings, which servers and consoles share; no API for other programs. Source: {@code docs/going-back.md}. */
@NullMarked
package io.ticketing.recording;

import org.jspecify.annotations.NullMarked;
