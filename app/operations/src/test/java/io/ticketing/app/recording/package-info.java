@NullMarked
package io.ticketing.app.recording;

import org.jspecify.annotations.NullMarked;
