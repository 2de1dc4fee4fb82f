package io.ticketing.benchmarks;

import io.ticketing.app.boot.Main;
import io.ticketing.benchmarks.baseline.BareFollower;
import io.ticketing.benchmarks.baseline.BareResponder;
import io.ticketing.protocol.HostPort;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Starts Ticketing servers and {@link BareResponder}s, each in its own process. {@link #close} stops them all. */
public final class ServerProcesses implements AutoCloseable {

    public static final File LOG = new File("target/bench-servers.log");

    private final List<Process> processes = new ArrayList<>();

    /** Starts a Ticketing server for this wire version ({@code 0.3} or {@code 0.4}), and returns its address. */
    public HostPort startServer(String wire, String... flags) throws IOException {
        Stream<String> serve = Stream.of("serve", "--listen", wire + "=127.0.0.1:0");
        return start(
                "serving " + wire + " on 127.0.0.1:",
                Main.class,
                Stream.concat(serve, Stream.of(flags)).toArray(String[]::new));
    }

    /**
     * Starts a Ticketing server through a launcher, as users do, and returns its address. Its port is not 0, because such a
     * server would stay in memory.
     */
    public HostPort launchServer(String launcher, String wire, String... flags) throws IOException {
        List<String> arguments = Stream.concat(
                        Stream.of("--listen", wire + "=" + Loopback.freeAddress(), "--observer", "0"), Stream.of(flags))
                .toList();
        Process server = LaunchedNodes.serve(launcher, arguments)
                .redirectError(ProcessBuilder.Redirect.appendTo(LOG))
                .start();
        return addressOf(server, "serving " + wire + " on 127.0.0.1:");
    }

    /** Starts {@code ticketing relay} in front of the server, and returns the relay's address. */
    public HostPort startRelay(HostPort server) throws IOException {
        return start(
                "relaying to " + server + " on 127.0.0.1:",
                Main.class,
                "relay",
                "--listen",
                "127.0.0.1:0",
                "--server",
                server.toString());
    }

    /** Starts HAProxy as a TCP proxy in front of the server, with these additional lines in its configuration. */
    public HostPort startHaproxy(HostPort server, String global, String proxy)
            throws IOException, InterruptedException {
        HostPort address = Loopback.freeAddress();
        Path config = Files.writeString(
                Path.of("target/haproxy-" + processes.size() + ".cfg"), """
                global
                  maxconn 100
                  %s
                listen locks
                  mode tcp
                  bind %s
                  timeout connect 5s
                  timeout client 1h
                  timeout server 1h
                  %s
                  server only %s
                """.formatted(global, address, proxy, server));
        Process process = new ProcessBuilder("haproxy", "-db", "-f", config.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(LOG))
                .start();
        processes.add(process);
        if (!Loopback.awaitListening(process, address)) {
            throw new IOException("HAProxy did not start; see " + LOG.getAbsolutePath());
        }
        return address;
    }

    /** Returns the process that was started last. */
    public Process latest() {
        return processes.getLast();
    }

    public HostPort startResponder(String... arguments) throws IOException {
        return start("port ", BareResponder.class, arguments);
    }

    /** Starts a queueing responder that stores its replies on its own disk and on a follower's before it sends them. */
    public HostPort startReplicatedResponder(String wire, Path directory) throws IOException {
        HostPort follower = start(
                "port ",
                BareFollower.class,
                directory.resolve("bare-follower.log").toString());
        return startResponder(
                wire, "queueing", directory.resolve("bare-leader.log").toString(), Integer.toString(follower.port()));
    }

    private HostPort start(String portPrefix, Class<?> main, String... arguments) throws IOException {
        return addressOf(startJvm(List.of(), main, arguments), portPrefix);
    }

    private HostPort addressOf(Process process, String portPrefix) throws IOException {
        processes.add(process);
        return new HostPort("127.0.0.1", port(process, portPrefix));
    }

    /**
     * Starts a JVM with this JVM's options plus {@code moreOptions}. {@code ./bench} gives this JVM the options that
     * the product runs with.
     */
    public static Process startJvm(List<String> moreOptions, Class<?> main, String... arguments) throws IOException {
        List<String> options =
                new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
        options.addAll(moreOptions);
        return ChildJvm.of(options, main, arguments)
                .redirectError(ProcessBuilder.Redirect.appendTo(LOG))
                .start();
    }

    private static int port(Process process, String prefix) throws IOException {
        BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith(prefix)) {
                return Integer.parseInt(line.substring(prefix.length()));
            }
        }
        throw new IllegalStateException("The server did not start: " + process);
    }

    @Override
    public void close() {
        processes.forEach(Process::destroy);
        processes.forEach(process -> process.onExit().join());
    }
}
