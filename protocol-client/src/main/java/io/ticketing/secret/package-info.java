/**
 * Reads secrets from environment variables and files, and keeps them out of all output. This package is internal. See
 * {@code docs/configuration.md}.
 */
@NullMarked
package io.ticketing.secret;

import org.jspecify.annotations.NullMarked;
