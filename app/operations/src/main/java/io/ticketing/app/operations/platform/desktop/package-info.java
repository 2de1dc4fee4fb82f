/** Shows the console's notifications on the desktop, outside its window. */
@NullMarked
package io.ticketing.app.operations.platform.desktop;

import org.jspecify.annotations.NullMarked;
