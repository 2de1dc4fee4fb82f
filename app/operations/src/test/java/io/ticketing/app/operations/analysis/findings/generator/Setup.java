package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.protocol.WireVersion;
import io.ticketing.server.config.LockLimits;
import java.util.List;

/**
 * The configuration of the simulated lock service for one run.
 *
 * @param nodes 1 for a single server, otherwise 3 or 5
 * @param wire the protocol version of the clients under test; the background load uses both versions
 * @param keepsLocks whether a single server stores its locks on disk
 * @param hasBackground whether other, healthy programs use the service
 * @param hasFailover whether the leader changes during the run, or a single server restarts with its locks
 */
public record Setup(
        int nodes,
        WireVersion wire,
        LockLimits limits,
        boolean keepsLocks,
        boolean hasBackground,
        boolean hasFailover) {
    static Setup random(Dice dice) {
        int nodes = dice.oneOf(1, 1, 1, 3, 3, 5);
        boolean hasFailover = dice.chance(nodes == 1 ? 0.15 : 0.6);
        return new Setup(
                nodes,
                dice.oneOf(List.of(WireVersion.values())),
                LockLimits.DEFAULT,
                hasFailover || dice.chance(0.3),
                dice.chance(0.9),
                hasFailover);
    }

    Setup asCluster() {
        return new Setup(Math.max(3, nodes), wire, limits, true, hasBackground, hasFailover);
    }

    public Setup asSingleServer(boolean withLocksOnDisk) {
        return new Setup(1, wire, limits, withLocksOnDisk, hasBackground, hasFailover && withLocksOnDisk);
    }

    Setup on(WireVersion other) {
        return new Setup(nodes, other, limits, keepsLocks, hasBackground, hasFailover);
    }

    Setup with(LockLimits other) {
        return new Setup(nodes, wire, other, keepsLocks, hasBackground, hasFailover);
    }

    public Setup withoutBackground() {
        return new Setup(nodes, wire, limits, keepsLocks, false, hasFailover);
    }

    public Setup withoutFailover() {
        return new Setup(nodes, wire, limits, keepsLocks, hasBackground, false);
    }

    @Override
    public String toString() {
        return (nodes == 1 ? "single server" : nodes + " nodes") + ", wire " + wire.label();
    }
}
