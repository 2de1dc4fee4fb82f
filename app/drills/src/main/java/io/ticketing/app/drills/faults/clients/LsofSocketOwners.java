package io.ticketing.app.drills.faults.clients;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Finds the owner of a connection with the program {@code lsof}, as on macOS. Without it, no owner is found. */
final class LsofSocketOwners implements SocketOwners {
    private static final long MAX_SECONDS = 5;
    private static final int MAX_BYTES = 1 << 20;

    @Override
    public Map<Ports, Long> find(Set<Ports> connections) {
        String output = list(connections.stream()
                .map(ports -> Integer.toString(ports.remote()))
                .distinct()
                .collect(Collectors.joining(",")));
        Map<Ports, Long> owners = new HashMap<>();
        connections.forEach(
                ports -> parse(output, ports.local(), ports.remote()).ifPresent(pid -> owners.put(ports, pid)));
        return owners;
    }

    private static String list(String ports) {
        try {
            Process lsof = new ProcessBuilder("lsof", "-nP", "-iTCP:" + ports, "-Fpn")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            CompletableFuture.delayedExecutor(MAX_SECONDS, TimeUnit.SECONDS).execute(lsof::destroyForcibly);
            byte[] output = lsof.getInputStream().readNBytes(MAX_BYTES);
            return new String(output, StandardCharsets.UTF_8);
        } catch (IOException missing) {
            return "";
        }
    }

    /** Reads lines such as {@code p4711}, each followed by its connections, such as {@code n127.0.0.1:5->127.0.0.1:6}. */
    static Optional<Long> parse(String output, int localPort, int remotePort) {
        Optional<Long> process = Optional.empty();
        for (String line : output.lines().toList()) {
            if (line.matches("p\\d{1,18}")) {
                process = Optional.of(Long.valueOf(line.substring(1)));
            } else if (line.startsWith("n")
                    && line.contains(":" + localPort + "->")
                    && line.endsWith(":" + remotePort)) {
                return process;
            }
        }
        return Optional.empty();
    }
}
