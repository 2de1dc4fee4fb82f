/** Maps keys and addresses to names, using a table that a team keeps in a file, and reverse DNS lookups. */
@NullMarked
package io.ticketing.app.operations.settings.names;

import org.jspecify.annotations.NullMarked;
