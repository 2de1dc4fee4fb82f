/** What the console says outside its own window. */
@NullMarked
package io.ticketing.app.desktop;

import org.jspecify.annotations.NullMarked;
