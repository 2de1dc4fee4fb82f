/**
 * Shows whom to contact about a key or a client, and edits the table that maps key prefixes and addresses to services.
 */
@NullMarked
package io.ticketing.app.console.pages.names;

import org.jspecify.annotations.NullMarked;
