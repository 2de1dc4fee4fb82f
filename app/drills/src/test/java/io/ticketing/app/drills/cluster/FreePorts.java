package io.ticketing.app.drills.cluster;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import io.ticketing.testing.TestPorts;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Finds free ports for a whole cluster, within the range that is reserved for tests ({@link TestPorts}). */
public final class FreePorts {
    private static final int STEP = 20;
    private static final int STEPS = (TestPorts.COUNT - ClusterPlan.HIGHEST_OFFSET) / STEP;

    private FreePorts() {}

    /** Returns the configuration of a three-node cluster whose ports are currently free. */
    public static ClusterPlan planOn(WireVersion wire, Path directory) {
        return planOn(List.of(wire), directory);
    }

    /** Returns a cluster configuration on free ports, modified by {@code change}. */
    public static ClusterPlan planOn(WireVersion wire, Path directory, UnaryOperator<ClusterPlan> change) {
        return planOn(List.of(wire), directory, change);
    }

    /** Returns a cluster configuration on free ports for these protocol versions. */
    public static ClusterPlan planOn(List<WireVersion> wires, Path directory) {
        return planOn(wires, directory, UnaryOperator.identity());
    }

    public static ClusterPlan planOn(List<WireVersion> wires, Path directory, UnaryOperator<ClusterPlan> change) {
        for (int i = 0; i < STEPS; i++) {
            int port = firstPortAt(i);
            ClusterPlan plan = change.apply(
                    new ClusterPlan(3, wires, port, directory, IdentityFingerprint.parse("cd".repeat(32))));
            if (plan.addresses().map(HostPort::port).allMatch(TestPorts::isFree)) {
                return plan;
            }
        }
        throw new IllegalStateException("No free ports from " + TestPorts.first() + " on.");
    }

    /**
     * Returns an offset that moves all these ports to ones that are currently free on loopback. The lowest port must
     * come first.
     */
    public static int offsetFor(List<Integer> ports) {
        return IntStream.range(0, STEPS)
                .map(i -> firstPortAt(i) - ports.getFirst())
                .filter(offset -> ports.stream().allMatch(port -> TestPorts.isFree(port + offset)))
                .findFirst()
                .orElseThrow();
    }

    private static int firstPortAt(int step) {
        return TestPorts.first() + step * STEP;
    }
}
