/** Stores the settings that are kept between starts, in one human-readable file that is replaced atomically. */
@NullMarked
package io.ticketing.app.operations.settings;

import org.jspecify.annotations.NullMarked;
