@NullMarked
package io.ticketing.app.replay;

import org.jspecify.annotations.NullMarked;
