package io.ticketing.app.drill;

import io.ticketing.observer.proto.Role;

/**
 * What a node last said of its part in the cluster.
 *
 * @param silentMillis since it said so
 */
public record NodePart(int slot, Role role, long term, long silentMillis) {}
