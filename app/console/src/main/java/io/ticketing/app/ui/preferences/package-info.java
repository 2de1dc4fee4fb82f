/** The preferences dialog for language, size, theme and animations. */
@NullMarked
package io.ticketing.app.ui.preferences;

import org.jspecify.annotations.NullMarked;
