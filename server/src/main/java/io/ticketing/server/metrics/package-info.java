/**
 * Serves metrics and health checks over HTTP. The lock loop is sampled once a second and never waits for an HTTP
 * client. See {@code docs/monitoring.md}.
 */
@NullMarked
package io.ticketing.server.metrics;

import org.jspecify.annotations.NullMarked;
