package io.ticketing.benchmarks;

import io.ticketing.protocol.HostPort;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The configuration of three etcd nodes on this machine.
 *
 * @param firstPort the client port of the first node; the peer ports are 10 higher
 */
public record EtcdPlan(String program, int firstPort, Path directory) {
    public static final int SIZE = 3;
    private static final int PEER_OFFSET = 10;

    public HostPort client(int slot) {
        return new HostPort("127.0.0.1", firstPort + slot);
    }

    public HostPort peer(int slot) {
        return client(slot + PEER_OFFSET);
    }

    public List<String> clientUrls() {
        return IntStream.range(0, SIZE).mapToObj(slot -> url(client(slot))).toList();
    }

    public List<String> command(int slot) {
        String all = IntStream.range(0, SIZE)
                .mapToObj(i -> "node-" + i + "=" + url(peer(i)))
                .collect(Collectors.joining(","));
        return List.of(
                program,
                "--name=node-" + slot,
                "--data-dir=" + directory.resolve("etcd-" + slot),
                "--listen-client-urls=" + url(client(slot)),
                "--advertise-client-urls=" + url(client(slot)),
                "--listen-peer-urls=" + url(peer(slot)),
                "--initial-advertise-peer-urls=" + url(peer(slot)),
                "--initial-cluster=" + all,
                "--logger=zap",
                "--log-level=error");
    }

    private static String url(HostPort address) {
        return "http://" + address;
    }
}
