/**
 * What a server is told before it starts: {@link io.ticketing.server.config.ServerSettings} is the table, and a row's type checks its value alone.
 * {@link io.ticketing.server.config.ServerConfigReader} and the readers that it calls check the values against each other.
 */
@NullMarked
package io.ticketing.server.config;

import org.jspecify.annotations.NullMarked;
