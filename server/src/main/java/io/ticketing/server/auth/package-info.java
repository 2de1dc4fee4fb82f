/**
 * The client tokens that a server accepts, their names, and their reloading. See {@code docs/client-tokens.md}.
 */
@NullMarked
package io.ticketing.server.auth;

import org.jspecify.annotations.NullMarked;
