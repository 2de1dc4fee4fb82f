package io.ticketing.app.bench;

import io.ticketing.app.boot.Main;
import io.ticketing.protocol.HostPort;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Our server and {@link BareResponder} with and without queues, each in a process of its own that ends with this. */
final class BenchedServers implements AutoCloseable {
    final HostPort ours;
    final HostPort queueing;
    final HostPort bare;
    private final List<Process> processes = new ArrayList<>();

    /**
     * Starts them.
     *
     * @param wire 0.3 or 0.4
     */
    BenchedServers(String wire) throws IOException {
        ours = start(
                "serving " + wire + " on 127.0.0.1:",
                Main.class,
                "serve",
                "--listen",
                wire + "=127.0.0.1:0",
                "--observer",
                "off");
        queueing = start("port ", BareResponder.class, wire, "queueing");
        bare = start("port ", BareResponder.class, wire);
    }

    private HostPort start(String beforePort, Class<?> main, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        processes.add(process);
        return new HostPort("127.0.0.1", port(process, beforePort));
    }

    private static int port(Process process, String before) throws IOException {
        BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith(before)) {
                return Integer.parseInt(line.substring(before.length()));
            }
        }
        throw new IllegalStateException("The server did not start: " + process);
    }

    @Override
    public void close() {
        processes.forEach(Process::destroy);
    }
}
