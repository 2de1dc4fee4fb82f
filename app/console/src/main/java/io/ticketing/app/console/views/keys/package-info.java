/** The live table of keys. */
@NullMarked
package io.ticketing.app.console.views.keys;

import org.jspecify.annotations.NullMarked;
