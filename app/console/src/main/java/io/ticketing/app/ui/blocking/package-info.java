/** Who blocks whom: holders with their victims, and the heat map of keys. Its room also holds the figures and the wait graph. */
@NullMarked
package io.ticketing.app.ui.blocking;

import org.jspecify.annotations.NullMarked;
