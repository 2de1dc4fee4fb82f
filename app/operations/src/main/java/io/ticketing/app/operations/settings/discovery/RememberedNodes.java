package io.ticketing.app.operations.settings.discovery;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.state.NodeDiscovery;
import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import io.ticketing.file.WholeFile;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.NodeAddress;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file with the observer addresses of the nodes that a saved cluster has besides its saved ones. An entry belongs
 * to a profile's addresses and tunnel, so it stops applying when the user edits them. The file is only a cache of places
 * to ask: if it is damaged, or two programs write at once, the next connection restores the entry. This class is
 * thread-safe, and its methods wait for the disk.
 */
public final class RememberedNodes {
    private static final Logger LOG = LoggerFactory.getLogger(RememberedNodes.class);
    private static final int MAX_BYTES = 4 << 20;

    private final Path file;
    private final Supplier<Profiles> profiles;

    /** Uses the file beside the settings. {@code profiles} returns the servers that are saved at the moment. */
    public RememberedNodes(SettingsFile settings, Supplier<Profiles> profiles) {
        this.file = settings.path().resolveSibling("nodes.properties");
        this.profiles = profiles;
    }

    /** Returns the observer addresses, or none if the server is not saved. */
    public List<HostPort> of(Target target) {
        String entry = read().getProperty(target.id(), "");
        return entry.isEmpty() || !isSaved(target) ? List.of() : parse(Stream.of(entry.split(" ", -1)));
    }

    /** Replaces the entry with the nodes in a welcome from the target's cluster, or removes it if there are no others. */
    public void learn(Target target, Welcome welcome) {
        boolean hasOthers = welcome.getMode() == Mode.MODE_CLUSTER
                && welcome.getNodesCount() > target.endpoints().size();
        List<HostPort> listed =
                hasOthers ? parse(welcome.getNodesList().stream().map(NodeAddress::getObserverAddress)) : List.of();
        replace(
                target,
                listed.stream()
                        .filter(node -> !target.observers().contains(node))
                        .toList());
    }

    /** Returns a network that learns from each welcome of the target's own nodes. */
    public ObserveOnlyConnections.SessionOpener learningFrom(
            Target target, ObserveOnlyConnections.SessionOpener network) {
        return (node, subscription, signals) -> network.observe(node, subscription, signal -> {
            if (signal instanceof Signal.Connected connected
                    && target.observers().contains(node)) {
                learn(target, connected.welcome());
            }
            signals.accept(signal);
        });
    }

    synchronized void forget(Target target, HostPort node) {
        replace(target, of(target).stream().filter(other -> !other.equals(node)).toList());
    }

    private synchronized void replace(Target target, List<HostPort> nodes) {
        String entry = nodes.stream().map(HostPort::toString).collect(Collectors.joining(" "));
        Properties entries = read();
        if (entry.equals(entries.getProperty(target.id(), ""))) {
            return;
        }
        if (isSaved(target)) {
            entries.setProperty(target.id(), entry);
            entries.keySet().retainAll(saved().map(Target::id).collect(Collectors.toSet()));
            write(entries);
        }
    }

    /** The id is not enough: it lacks the observer address, which {@code --observer} can point at another cluster. */
    private boolean isSaved(Target target) {
        return saved().anyMatch(target::isSameServerAs);
    }

    private Stream<Target> saved() {
        return profiles.get().all().stream().flatMap(profile -> profile.target().stream());
    }

    private static List<HostPort> parse(Stream<String> addresses) {
        return addresses
                .limit(NodeDiscovery.MAX_NODES)
                .flatMap(address -> NodeDiscovery.read(address, 0).stream())
                .distinct()
                .toList();
    }

    private Properties read() {
        try (InputStream content = Files.newInputStream(file)) {
            Properties entries = new Properties();
            entries.load(new ByteArrayInputStream(content.readNBytes(MAX_BYTES)));
            return entries;
        } catch (IOException | IllegalArgumentException missingOrDamaged) {
            return new Properties();
        }
    }

    private void write(Properties entries) {
        try {
            Files.createDirectories(file.toAbsolutePath().resolveSibling(".").normalize());
            WholeFile.writeDocument(
                    file,
                    out -> entries.store(
                            out, "Ticketing remembers the nodes of saved clusters here. You may delete this file."));
        } catch (IOException failed) {
            LOG.info("The nodes of a cluster cannot be remembered in {}: {}", file, Problem.from(failed));
        }
    }
}
