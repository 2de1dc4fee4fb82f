/**
 * Serves metrics and health checks over HTTP. The values are read once a second on the lock table's thread, which never
 * waits for an HTTP client. See {@code docs/monitoring.md}.
 */
@NullMarked
package io.ticketing.server.metrics;

import org.jspecify.annotations.NullMarked;
