/** The keyboard shortcuts, and their names in each language. */
@NullMarked
package io.ticketing.app.console.kit.keyboard;

import org.jspecify.annotations.NullMarked;
