package io.ticketing.app.localcluster;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Finds room for a whole cluster among the ports of this machine. */
public final class FreePorts {
    private static final int FIRST = 21_000;
    private static final int STEP = 20;
    private static final int STEPS = 450;
    /** Runs beside this one begin elsewhere: to them the ports of a node that is down look free. */
    private static final long OFFSET = ProcessHandle.current().pid() * 37;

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
            if (plan.addresses().allMatch(FreePorts::isFree)) {
                return plan;
            }
        }
        throw new IllegalStateException("No free ports from " + FIRST + " on.");
    }

    /** What to add to these ports, the lowest first, so that all are free on loopback now. */
    public static int offsetFor(List<Integer> ports) {
        return IntStream.range(0, STEPS)
                .map(i -> firstPortAt(i) - ports.getFirst())
                .filter(offset -> ports.stream().allMatch(port -> isFree(HostPort.DEFAULT.withPort(port + offset))))
                .findFirst()
                .orElseThrow();
    }

    private static int firstPortAt(int step) {
        return FIRST + (int) ((OFFSET + step) % STEPS) * STEP;
    }

    private static boolean isFree(HostPort address) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(address.host(), address.port()));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
