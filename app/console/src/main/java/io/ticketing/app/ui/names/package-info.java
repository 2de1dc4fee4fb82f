/** Whom to call, and the editor of the table of names. */
@NullMarked
package io.ticketing.app.ui.names;

import org.jspecify.annotations.NullMarked;
