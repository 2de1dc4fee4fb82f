/** Who is behind a key or an address: the table that a team keeps, its files, and reverse names. */
@NullMarked
package io.ticketing.app.names;

import org.jspecify.annotations.NullMarked;
