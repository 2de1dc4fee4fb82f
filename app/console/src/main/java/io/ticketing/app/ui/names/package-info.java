/** Shows whom to contact about a key or a client, and edits the table of names. */
@NullMarked
package io.ticketing.app.ui.names;

import org.jspecify.annotations.NullMarked;
