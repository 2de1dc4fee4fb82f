package io.ticketing.app.bench;

import io.ticketing.app.boot.Main;
import io.ticketing.protocol.HostPort;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Our servers and {@link BareResponder}s, each in a process of its own that ends with this. */
final class BenchedServers implements AutoCloseable {

    private final List<Process> processes = new ArrayList<>();

    /** @param wire 0.3 or 0.4 */
    HostPort ours(String wire, String... flags) throws IOException {
        Stream<String> serve = Stream.of("serve", "--listen", wire + "=127.0.0.1:0");
        return start(
                "serving " + wire + " on 127.0.0.1:",
                Main.class,
                Stream.concat(serve, Stream.of(flags)).toArray(String[]::new));
    }

    HostPort responder(String... arguments) throws IOException {
        return start("port ", BareResponder.class, arguments);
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
        processes.forEach(process -> process.onExit().join());
    }
}
