package io.ticketing.app.drills.cluster;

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
 * The configuration of a cluster that runs on this machine. Client ports start at the first port. The ports of a second
 * protocol version are 10 higher, observer ports 100 higher and Raft ports 200 higher. If the network can be cut,
 * proxies take the client ports and the nodes listen 300 higher.
 *
 * @param size the number of nodes, 3 or 5
 * @param wires one or both client protocol versions, each with its own ports; those of the first start at
 *     {@code firstPort}
 * @param firstPort the client port of the first node
 * @param directory the directory that contains each node's data and log file
 * @param tls the TLS settings with which this process connects to the nodes
 * @param nodeFlags additional arguments for every node
 * @param cuttable whether traffic goes through proxies that can cut it
 * @param options the options of the nodes' listeners for protocol version 0.3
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
    /** The largest distance between a local cluster's first port and any of its other ports. */
    public static final int HIGHEST_OFFSET = 314;

    private static final String HOST = "127.0.0.1";
    private static final int NEXT_WIRE_OFFSET = 10;
    private static final int BEHIND_PROXY_OFFSET = 300;

    /**
     * Copies the lists.
     *
     * @throws IllegalArgumentException if no protocol version is given
     */
    public ClusterPlan {
        wires = List.copyOf(wires);
        nodeFlags = List.copyOf(nodeFlags);
        if (wires.isEmpty()) {
            throw new IllegalArgumentException("A cluster needs a wire.");
        }
    }

    /** Creates a configuration without TLS, proxies or extra flags. */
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

    /** Returns a copy in which the nodes get these TLS flags and this process connects with {@code choice}. */
    public ClusterPlan withTls(ClientTls choice, List<String> flags) {
        return new ClusterPlan(size, wires, firstPort, directory, fingerprint, choice, flags, cuttable, options);
    }

    /** Returns a copy in which every node also gets these arguments. */
    public ClusterPlan withNodeFlags(List<String> more) {
        return withTls(tls, Stream.concat(nodeFlags.stream(), more.stream()).toList());
    }

    /** Returns a copy in which traffic goes through proxies, so that it can be cut. */
    public ClusterPlan withCuts() {
        return new ClusterPlan(size, wires, firstPort, directory, fingerprint, tls, nodeFlags, true, options);
    }

    /** Returns a copy with these options on every listener for protocol version 0.3. */
    public ClusterPlan withOptions(Listener.Options listenerOptions) {
        return new ClusterPlan(
                size, wires, firstPort, directory, fingerprint, tls, nodeFlags, cuttable, listenerOptions);
    }

    /** Returns the first of the configured protocol versions. */
    public WireVersion wire() {
        return wires.getFirst();
    }

    public IntStream slots() {
        return IntStream.range(0, size);
    }

    /** Returns the node's client address for the first configured protocol version. */
    public HostPort client(int slot) {
        return client(wire(), slot);
    }

    HostPort client(WireVersion spoken, int slot) {
        return new HostPort(HOST, firstPort + NEXT_WIRE_OFFSET * wires.indexOf(spoken) + slot);
    }

    /** Returns the client addresses of all nodes in order, for the first configured protocol version. */
    public List<HostPort> clients() {
        return clients(wire());
    }

    /** Returns the client addresses of all nodes in order, for this protocol version. */
    public List<HostPort> clients(WireVersion spoken) {
        return slots().mapToObj(slot -> client(spoken, slot)).toList();
    }

    /**
     * Returns the options with which a client reaches all nodes, using the first configured protocol version. The
     * options contain no authentication token.
     */
    public ClientOptions clientOptions() {
        return clientOptions(wire());
    }

    /** Returns the same options as {@link #clientOptions()}, for this protocol version. */
    public ClientOptions clientOptions(WireVersion spoken) {
        return ClientOptions.to(client(spoken, 0))
                .withAddresses(clients(spoken))
                .withTls(tls)
                .withIdentity(spoken == WireVersion.V0_4 ? Optional.of(fingerprint) : Optional.empty());
    }

    /**
     * Returns the address at which the node itself listens for this protocol version. If there is a proxy, clients
     * connect to the proxy instead.
     */
    HostPort listener(WireVersion spoken, int slot) {
        HostPort client = client(spoken, slot);
        return cuttable ? client.withPort(client.port() + BEHIND_PROXY_OFFSET) : client;
    }

    public HostPort observer(int slot) {
        return client(slot).observerByConvention();
    }

    /** Returns the addresses of the nodes' observer ports, in node order. */
    public List<HostPort> observers() {
        return slots().mapToObj(this::observer).toList();
    }

    /** Returns the Raft address, at which the other nodes reach this node. */
    public HostPort raft(int slot) {
        return client(slot).withPort(firstPort + slot + ClusterNode.RAFT_PORT_OFFSET);
    }

    /** Returns every address that the cluster needs to bind. */
    public Stream<HostPort> addresses() {
        return Stream.concat(
                wires.stream().flatMap(this::clientPorts).distinct(),
                slots().boxed().flatMap(slot -> Stream.of(observer(slot), raft(slot))));
    }

    private Stream<HostPort> clientPorts(WireVersion spoken) {
        return slots().boxed().flatMap(slot -> Stream.of(client(spoken, slot), listener(spoken, slot)));
    }

    /** Returns the file that receives the node's standard output and error. */
    public Path logFile(int slot) {
        return directory.resolve("node-" + slot + ".log");
    }

    /** Returns a value of {@code --peers} for each configured protocol version. */
    public List<String> peers() {
        return wires.stream()
                .map(spoken -> spoken.label() + "=" + addressList(spoken))
                .toList();
    }

    /** Returns the client addresses for the first configured protocol version, separated by commas. */
    public String addressList() {
        return addressList(wire());
    }

    /** Returns the client addresses for this protocol version, separated by commas. */
    public String addressList(WireVersion spoken) {
        return clients(spoken).stream().map(HostPort::toString).collect(Collectors.joining(","));
    }

    /** Returns the program arguments that start the node at this slot. */
    List<String> arguments(int slot) {
        List<String> arguments =
                new ArrayList<>(List.of("serve", "--self", client(slot).toString()));
        peers().forEach(list -> arguments.addAll(List.of("--peers", list)));
        arguments.addAll(List.of("--data-dir", directory.resolve("node-" + slot).toString(), "--stop-with-stdin"));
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
