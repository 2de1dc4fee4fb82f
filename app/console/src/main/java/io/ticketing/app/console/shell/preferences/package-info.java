/** The preferences dialog for language, size, theme and animations. */
@NullMarked
package io.ticketing.app.console.shell.preferences;

import org.jspecify.annotations.NullMarked;
