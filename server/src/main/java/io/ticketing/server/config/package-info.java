/**
 * Reads and validates a server's configuration. {@link io.ticketing.server.config.ServerSettings} lists the settings,
 * and each setting's type validates that setting's value. {@link io.ticketing.server.config.ServerConfigReader} and its
 * helpers check the values against each other.
 */
@NullMarked
package io.ticketing.server.config;

import org.jspecify.annotations.NullMarked;
