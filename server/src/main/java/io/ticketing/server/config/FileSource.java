package io.ticketing.server.config;

import io.ticketing.file.PathText;
import io.ticketing.file.TextFile;
import io.ticketing.file.UnreadableText;
import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.WireVersion;
import io.ticketing.secret.SecretName;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** The configuration file as a source: YAML, read strictly, every problem with its line. */
final class FileSource {
    private static final int MAX_BYTES = 1 << 20;
    private static final Pattern BEFORE_VALUE = Pattern.compile("(?m)^[\\p{Zs}-]*+(?:[\\w.-]+\\p{Zs}*:\\p{Zs}*)?");
    private static final Set<String> NAMES = new TreeSet<>(Set.of(
            "listen",
            "observer",
            "metrics",
            "limits",
            "debug",
            "cluster",
            "tls",
            SecretName.CLIENT_TOKEN.fileSetting(),
            SecretName.OBSERVER_TOKEN.fileSetting()));
    private static final Set<String> CLUSTER_NAMES = new TreeSet<>(
            Set.of("self", "peers", "raft", "raft-tls-ca", "data-dir", "heartbeat-ms", "election-timeout-ms"));
    private static final Set<String> WIRE_NAMES =
            Stream.of(WireVersion.values()).map(WireVersion::label).collect(Collectors.toCollection(TreeSet::new));
    private static final Set<String> TLS_NAMES = new TreeSet<>(Set.of("certificate", "key"));
    private static final Set<String> LIMIT_NAMES =
            Stream.of(LimitName.values()).map(LimitName::text).collect(Collectors.toCollection(TreeSet::new));

    private final String fileName;
    private final List<ConfigProblem> problems;
    private final List<Stated> listen = new ArrayList<>();
    private final List<Stated> peers = new ArrayList<>();
    private final Map<String, Stated> cluster = new HashMap<>();
    private final Map<String, Stated> tls = new HashMap<>();
    private final Map<LimitName, Stated> limits = new EnumMap<>(LimitName.class);
    private final Map<SecretName, Stated> tokenFiles = new EnumMap<>(SecretName.class);
    private Optional<Stated> observer = Optional.empty();
    private Optional<Stated> metrics = Optional.empty();
    private Optional<Stated> debug = Optional.empty();

    private FileSource(String fileName, List<ConfigProblem> problems) {
        this.fileName = fileName;
        this.problems = problems;
    }

    /** What the file says; what cannot be read is added to the problems. */
    static Statements read(Path file, List<ConfigProblem> problems) {
        FileSource source = new FileSource(file.toString(), problems);
        try {
            source.readText(TextFile.read(file, MAX_BYTES));
        } catch (UnreadableText unreadable) {
            source.problem(unreadable.sentence("The file"));
        }
        return new Statements(
                source.listen,
                source.observer,
                source.metrics,
                source.limits,
                source.debug,
                source.tokenFiles,
                source.tlsStatements(),
                source.clusterStatements());
    }

    private TlsStatements tlsStatements() {
        return new TlsStatements(ofTls("certificate"), ofTls("key"));
    }

    private Optional<Stated> ofTls(String name) {
        return Optional.ofNullable(tls.get(name)).map(this::besideThisFile);
    }

    private ClusterStatements clusterStatements() {
        return new ClusterStatements(
                ofCluster("self"),
                peers,
                ofCluster("raft"),
                Optional.empty(),
                ofCluster("raft-tls-ca").map(this::besideThisFile),
                ofCluster("data-dir").map(path -> resolved(path, PathText::readDataDirectory)),
                ofCluster("heartbeat-ms"),
                ofCluster("election-timeout-ms"));
    }

    private Optional<Stated> ofCluster(String name) {
        return Optional.ofNullable(cluster.get(name));
    }

    private void readText(String text) {
        try {
            new Compose(LoadSettings.builder().setLabel(fileName).build())
                    .composeString(withPlainBlanks(text))
                    .ifPresent(root -> eachOf(root, NAMES, this::readEntry));
        } catch (MarkedYamlEngineException notYaml) {
            int line = notYaml.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1);
            problems.add(new ConfigProblem(
                    fileName + ":" + line, "This is not YAML (" + notYaml.getProblem() + "); correct the line."));
        } catch (YamlEngineException notYaml) {
            problem("This is not YAML (" + notYaml.getMessage() + "); correct the file.");
        }
    }

    /** Text from a web page has no-break spaces, which YAML takes for letters. Those within a value stay. */
    private static String withPlainBlanks(String text) {
        return BEFORE_VALUE.matcher(text).replaceAll(start -> start.group().replaceAll("\\p{Zs}", " "));
    }

    private void readEntry(String name, Node value) {
        switch (name) {
            case "listen" -> readListen(value);
            case "observer" -> observer = scalar(value, "a port, host:port, or off");
            case "metrics" -> metrics = scalar(value, "a port, host:port, or off");
            case "limits" -> eachOf(value, LIMIT_NAMES, this::readLimit);
            case "cluster" -> eachOf(value, CLUSTER_NAMES, this::readCluster);
            case "tls" -> eachOf(value, TLS_NAMES, this::readTls);
            case "debug" -> debug = scalar(value, "0 or 1");
            default -> readTokenFile(SecretName.ofFileSetting(name).orElseThrow(), value);
        }
    }

    /** A path that is not absolute starts where this file stands, from wherever the server is started. */
    private void readTokenFile(SecretName name, Node value) {
        scalar(value, "the path of a file that holds the " + name.title())
                .ifPresent(stated -> tokenFiles.put(name, besideThisFile(stated)));
    }

    private Stated besideThisFile(Stated path) {
        return resolved(path, (text, folder) -> folder.resolve(PathText.read(text)));
    }

    private Stated resolved(Stated path, BiFunction<String, Path, Path> reader) {
        try {
            return new Stated(
                    reader.apply(path.value(), Path.of(fileName).resolveSibling(""))
                            .toString(),
                    path.source());
        } catch (InvalidPathException toBeReportedByItsReader) {
            return path;
        }
    }

    private void readListen(Node value) {
        eachElement(value, one -> scalar(one, "a listener such as 0.3=127.0.0.1:5225")
                .ifPresent(listen::add));
    }

    private void readCluster(String name, Node value) {
        switch (name) {
            case "peers" -> readPeers(value);
            case "raft" -> addresses(value).ifPresent(stated -> cluster.put(name, stated));
            default -> scalar(value, "one value").ifPresent(stated -> cluster.put(name, stated));
        }
    }

    /** A list has an entry for each node, or one for each wire; under the name of a wire stand its nodes. */
    private void readPeers(Node value) {
        if (value instanceof MappingNode) {
            eachOf(value, WIRE_NAMES, (wire, nodes) -> addresses(nodes)
                    .ifPresent(stated -> peers.add(new Stated(wire + "=" + stated.value(), stated.source()))));
        } else if (value instanceof SequenceNode list
                && !list.getValue().stream().allMatch(FileSource::isOneAddress)) {
            list.getValue().forEach(entry -> addresses(entry).ifPresent(peers::add));
        } else {
            addresses(value).ifPresent(peers::add);
        }
    }

    private static boolean isOneAddress(Node node) {
        return node instanceof ScalarNode scalar
                && !scalar.getValue().contains("=")
                && AddressText.split(scalar.getValue()).size() == 1;
    }

    /** A list of addresses, as a flag would have it. */
    private Optional<Stated> addresses(Node value) {
        int before = problems.size();
        List<String> parts = new ArrayList<>();
        eachElement(value, one -> scalar(one, "an address such as db7:5225, without a blank after the colon")
                .ifPresent(stated -> parts.addAll(AddressText.split(stated.value()))));
        return problems.size() > before
                ? Optional.empty()
                : Optional.of(new Stated(String.join(",", parts), place(value)));
    }

    private void readTls(String name, Node value) {
        scalar(value, "the path of a PEM file").ifPresent(stated -> tls.put(name, stated));
    }

    private static void eachElement(Node value, Consumer<Node> element) {
        if (value instanceof SequenceNode sequence) {
            sequence.getValue().forEach(element);
        } else {
            element.accept(value);
        }
    }

    private void readLimit(String name, Node value) {
        LimitName.of(name).ifPresent(limit -> scalar(value, "a number").ifPresent(stated -> limits.put(limit, stated)));
    }

    /** Calls back with each known name; unknown and repeated ones are problems. */
    private void eachOf(Node node, Set<String> known, BiConsumer<String, Node> entry) {
        if (!(node instanceof MappingNode mapping)) {
            problem(
                    node,
                    "Here stand names with values, one a line, such as \""
                            + known.iterator().next() + ": …\".");
            return;
        }
        Set<String> seen = new HashSet<>();
        for (NodeTuple tuple : mapping.getValue()) {
            String name = tuple.getKeyNode() instanceof ScalarNode scalar ? scalar.getValue() : "";
            if (!known.contains(name)) {
                problem(tuple.getKeyNode(), "The name \"" + name + "\" is not known; " + NearName.hint(name, known));
            } else if (!seen.add(name)) {
                problem(tuple.getKeyNode(), "The name \"" + name + "\" stands here twice; keep one of them.");
            } else {
                entry.accept(name, tuple.getValueNode());
            }
        }
    }

    private Optional<Stated> scalar(Node node, String expected) {
        if (node instanceof ScalarNode scalar && !scalar.getValue().isEmpty()) {
            return Optional.of(new Stated(scalar.getValue(), place(node)));
        }
        problem(node, "Here stands " + expected + ".");
        return Optional.empty();
    }

    private String place(Node node) {
        return fileName + ":"
                + node.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
    }

    private void problem(Node node, String sentence) {
        problems.add(new ConfigProblem(place(node), sentence));
    }

    private void problem(String sentence) {
        problems.add(new ConfigProblem(fileName, sentence));
    }
}
