package io.ticketing.app.cli.servers;

import io.ticketing.app.cli.base.MonitorOrders;
import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.platform.process.JvmOptions;
import io.ticketing.app.operations.platform.process.OwnProgram;
import io.ticketing.observer.proto.Judge;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.BindAddress;
import io.ticketing.server.observer.MonitorSite;
import java.io.BufferedReader;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One run of a built-in monitor. It ends by itself when its standard input closes, as it does however the server ends. */
final class MonitorProcess {
    /** The prefixes of the only flags that the monitor takes over from the server. */
    private static final List<String> INHERITED_FLAGS = List.of(
            "-XX:AOTCache=",
            "-Xlog:aot*=off",
            "-XX:-AOTAdapterCaching",
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-Djava.io.tmpdir=",
            "-Djava.net.",
            "-Djdk.net.");

    private final Judge identity;
    private final Process process;
    private final DataOutputStream input;
    private @Nullable MonitorOrders sent;

    /**
     * Starts a monitor, which waits for its first orders.
     *
     * @param log gets each line of its output, on a thread of its own
     */
    MonitorProcess(Judge identity, long heapMib, Consumer<String> log) throws IOException {
        this.identity = identity;
        ProcessBuilder builder = OwnProgram.inBackground(
                flags(ManagementFactory.getRuntimeMXBean().getInputArguments(), heapMib),
                List.of("monitor", MonitorOrders.OPTION));
        // Some of these variables hold tokens.
        builder.environment().keySet().removeIf(name -> name.startsWith("TICKETING_"));
        Process started = builder.start();
        process = started;
        input = new DataOutputStream(started.getOutputStream());
        Thread.ofPlatform().daemon().name("ticketing-monitor-log").start(() -> pass(started, log));
    }

    static List<String> flags(List<String> ofServer, long heapMib) {
        List<String> flags = new ArrayList<>(JvmOptions.section("all"));
        flags.addAll(JvmOptions.section("built-in-monitor"));
        ofServer.stream()
                .filter(flag -> INHERITED_FLAGS.stream().anyMatch(flag::startsWith))
                .forEach(flags::add);
        flags.add("-Xmx" + heapMib + "m");
        return flags;
    }

    private static void pass(Process process, Consumer<String> log) {
        try (BufferedReader output = process.inputReader()) {
            output.lines().forEach(log);
        } catch (IOException | UncheckedIOException ended) {
            // The monitor has gone.
        }
    }

    Judge identity() {
        return identity;
    }

    long pid() {
        return process.pid();
    }

    /** Sends the orders for this site, unless the monitor has them. */
    void order(MonitorSite site, Optional<Path> names) {
        List<Endpoint> nodes = IntStream.range(0, site.observers().size())
                .mapToObj(i -> new Endpoint(
                        toDial(site.clients().get(i)), toDial(site.observers().get(i))))
                .toList();
        MonitorOrders orders =
                new MonitorOrders(identity, nodes, site.observerToken(), site.token(), site.certificates(), names);
        try {
            if (!orders.equals(sent)) {
                sent = orders;
                orders.write(input);
                input.flush();
            }
        } catch (IOException unsent) {
            kill();
        }
    }

    private static HostPort toDial(HostPort bound) {
        return BindAddress.isWildcard(bound) ? HostPort.DEFAULT.withPort(bound.port()) : bound;
    }

    /** Returns the exit code once the monitor has ended. */
    OptionalInt exitCode() {
        return process.isAlive() ? OptionalInt.empty() : OptionalInt.of(process.exitValue());
    }

    /** Ends the monitor without waiting. It has nothing to save. Any thread may call this method. */
    void kill() {
        var _ = process.toHandle().destroyForcibly();
    }
}
