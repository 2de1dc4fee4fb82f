/**
 * Reads and validates a server's configuration. {@link io.ticketing.server.config.ServerSettings} is the table of
 * settings, and each row's type validates that row's value. {@link io.ticketing.server.config.ServerConfigReader} and
 * its helpers check the values against each other.
 */
@NullMarked
package io.ticketing.server.config;

import org.jspecify.annotations.NullMarked;
