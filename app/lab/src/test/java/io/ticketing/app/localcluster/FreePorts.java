package io.ticketing.app.localcluster;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import io.ticketing.testing.TestPorts;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Finds room for a whole cluster among the {@link TestPorts}. */
public final class FreePorts {
    private static final int STEP = 20;
    private static final int STEPS = (TestPorts.COUNT - ClusterPlan.HIGHEST_OFFSET) / STEP;

    private FreePorts() {}

    /** A plan for three nodes whose ports are free now. */
    public static ClusterPlan planOn(WireVersion wire, Path directory) {
        return planOn(List.of(wire), directory);
    }

    /** The same, made into another plan. */
    public static ClusterPlan planOn(WireVersion wire, Path directory, UnaryOperator<ClusterPlan> change) {
        return planOn(List.of(wire), directory, change);
    }

    /** The same with these wires. */
    public static ClusterPlan planOn(List<WireVersion> wires, Path directory) {
        return planOn(wires, directory, UnaryOperator.identity());
    }

    private static ClusterPlan planOn(List<WireVersion> wires, Path directory, UnaryOperator<ClusterPlan> change) {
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

    /** What to add to these ports, the lowest first, so that all are free on loopback now. */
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
