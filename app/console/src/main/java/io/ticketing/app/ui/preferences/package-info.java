/** How the console speaks and looks: language, size, theme and motion. */
@NullMarked
package io.ticketing.app.ui.preferences;

import org.jspecify.annotations.NullMarked;
