/**
 * What a server tells machines that watch it: metrics and health, over HTTP. The lock loop is read once a second and never
 * waits for anybody who asks. Source: {@code docs/monitoring.md}.
 */
@NullMarked
package io.ticketing.server.metrics;

import org.jspecify.annotations.NullMarked;
