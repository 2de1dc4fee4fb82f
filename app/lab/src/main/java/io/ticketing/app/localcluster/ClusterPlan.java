package io.ticketing.app.localcluster;

import io.ticketing.client.ClientOptions;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.config.ClusterNode;
import io.ticketing.server.config.Listener;
import io.ticketing.tls.ClientTls;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a local cluster is to be. Its ports lie where convention puts them: clients from the first port on, those of a second
 * wire 10 above, observers 100 and logs 200 above. Where the network can be cut, something else takes the clients' ports, and the
 * nodes listen 300 above.
 *
 * @param size 3 or 5
 * @param wires that clients may speak, one or both, each on ports of its own; the first is the one on the first ports
 * @param firstPort the client port of slot 0
 * @param directory each node's data and log lie under it
 * @param tls how this process speaks to the nodes' ports
 * @param nodeFlags what every node is told besides
 * @param cuttable whether its network is one that can be cut
 * @param options of the nodes' listeners for wire 0.3
 */
public record ClusterPlan(
        int size,
        List<WireVersion> wires,
        int firstPort,
        Path directory,
        IdentityFingerprint fingerprint,
        ClientTls tls,
        List<String> nodeFlags,
        boolean cuttable,
        Listener.Options options) {
    /** How far the highest port of the longest plan lies above the first one. */
    public static final int HIGHEST_OFFSET = 314;

    private static final String HOST = "127.0.0.1";
    private static final int NEXT_WIRE_OFFSET = 10;
    private static final int BEHIND_OFFSET = 300;

    /**
     * Copies the lists.
     *
     * @throws IllegalArgumentException if there is no wire
     */
    public ClusterPlan {
        wires = List.copyOf(wires);
        nodeFlags = List.copyOf(nodeFlags);
        if (wires.isEmpty()) {
            throw new IllegalArgumentException("A cluster needs a wire.");
        }
    }

    /** In plain text. */
    public ClusterPlan(
            int size, List<WireVersion> wires, int firstPort, Path directory, IdentityFingerprint fingerprint) {
        this(
                size,
                wires,
                firstPort,
                directory,
                fingerprint,
                new ClientTls.Off(),
                List.of(),
                false,
                Listener.Options.SPECIFICATION);
    }

    /** The same, with these flags for every node, which make it speak TLS to this process in this way. */
    public ClusterPlan withTls(ClientTls choice, List<String> flags) {
        return new ClusterPlan(size, wires, firstPort, directory, fingerprint, choice, flags, cuttable, options);
    }

    /** The same with a network that can be cut. */
    public ClusterPlan withCuts() {
        return new ClusterPlan(size, wires, firstPort, directory, fingerprint, tls, nodeFlags, true, options);
    }

    /** The same with these options on every listener for wire 0.3. */
    public ClusterPlan withOptions(Listener.Options listenerOptions) {
        return new ClusterPlan(
                size, wires, firstPort, directory, fingerprint, tls, nodeFlags, cuttable, listenerOptions);
    }

    /** The first wire. */
    public WireVersion wire() {
        return wires.getFirst();
    }

    /** The slots, from 0. */
    public IntStream slots() {
        return IntStream.range(0, size);
    }

    /** Where clients of the first wire reach the node. */
    public HostPort client(int slot) {
        return client(wire(), slot);
    }

    HostPort client(WireVersion spoken, int slot) {
        return new HostPort(HOST, firstPort + NEXT_WIRE_OFFSET * wires.indexOf(spoken) + slot);
    }

    /** Where clients of the first wire reach the nodes, in slot order. */
    public List<HostPort> clients() {
        return clients(wire());
    }

    /** The same for clients of this wire. */
    public List<HostPort> clients(WireVersion spoken) {
        return slots().mapToObj(slot -> client(spoken, slot)).toList();
    }

    /** How a client of the first wire reaches all nodes; without a token. */
    public ClientOptions clientOptions() {
        return ClientOptions.to(client(0))
                .withAddresses(clients())
                .withTls(tls)
                .withIdentity(wire() == WireVersion.V0_4 ? Optional.of(fingerprint) : Optional.empty());
    }

    /** Where the node itself listens for clients of this wire. */
    HostPort listener(WireVersion spoken, int slot) {
        HostPort client = client(spoken, slot);
        return cuttable ? client.withPort(client.port() + BEHIND_OFFSET) : client;
    }

    /** Where observers reach the node. */
    public HostPort observer(int slot) {
        return client(slot).observerByConvention();
    }

    /** Where observers reach the nodes, in slot order. */
    public List<HostPort> observers() {
        return slots().mapToObj(this::observer).toList();
    }

    /** Where the other nodes reach the node. */
    public HostPort raft(int slot) {
        return client(slot).withPort(firstPort + slot + ClusterNode.RAFT_PORT_OFFSET);
    }

    /** Every port that a cluster like this needs. */
    public Stream<HostPort> addresses() {
        return Stream.concat(
                wires.stream().flatMap(this::clientPorts).distinct(),
                slots().boxed().flatMap(slot -> Stream.of(observer(slot), raft(slot))));
    }

    private Stream<HostPort> clientPorts(WireVersion spoken) {
        return slots().boxed().flatMap(slot -> Stream.of(client(spoken, slot), listener(spoken, slot)));
    }

    /** The file that the node's words go to. */
    public Path logFile(int slot) {
        return directory.resolve("node-" + slot + ".log");
    }

    /** As {@code --peers} has it, for each wire. */
    public List<String> peers() {
        return wires.stream()
                .map(spoken -> spoken.label() + "=" + addressList(spoken))
                .toList();
    }

    /** The client addresses of the first wire with commas between, as clients are told them. */
    public String addressList() {
        return addressList(wire());
    }

    /** The same of this wire. */
    public String addressList(WireVersion spoken) {
        return clients(spoken).stream().map(HostPort::toString).collect(Collectors.joining(","));
    }

    /** The command line of a node, after the program's name. */
    List<String> arguments(int slot) {
        List<String> arguments =
                new ArrayList<>(List.of("serve", "--self", client(slot).toString()));
        peers().forEach(list -> arguments.addAll(List.of("--peers", list)));
        arguments.addAll(List.of("--data-dir", directory.resolve("node-" + slot).toString(), "--stop-with-stdin"));
        // People read these tokens aloud, and nobody restores such a cluster from a backup.
        arguments.add("--consecutive-tokens");
        if (cuttable || !options.equals(Listener.Options.SPECIFICATION)) {
            for (WireVersion spoken : wires) {
                Listener.Options own = spoken == WireVersion.V0_3 ? options : Listener.Options.SPECIFICATION;
                arguments.addAll(List.of("--listen", new Listener(spoken, listener(spoken, slot), own).toString()));
            }
        }
        arguments.addAll(nodeFlags);
        return arguments;
    }
}
