package io.ticketing.server.config;

import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.secret.SecretName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * The table of a server's settings: flag, variable, key in the file, type with its check, default, help. The options of {@code serve},
 * the names in the file, the reference in {@code docs/configuration.md} and the sample file follow from it. A new row is checked at
 * the start, and its value is {@code config.settings().get(ROW)}. Tokens themselves are no rows, so that nothing can print them.
 */
public final class ServerSettings {
    /** The option that the limits share. */
    public static final String LIMIT_OPTION = "--limit";

    /** How people name another address for the raft port, for the end of a sentence. */
    public static final String RAFT_OPTIONS = "--raft, or with --raft-listen if the node is behind NAT";

    private static final List<Setting<?>> ROWS = new ArrayList<>();

    public static final Setting<Listener> LISTEN = row(
            "--listen",
            "",
            "listen",
            SettingType.LISTENERS,
            "0.3=127.0.0.1:5225",
            "A client port; may be repeated. A node of a cluster listens at its address among the peers");
    public static final Setting<String> BIND = row(
            "",
            "socket_bind",
            "",
            SettingType.text("HOST", host -> host),
            "",
            "The host of one 0.3 listener, in place of the listeners of the file; the raft port listens there too");
    public static final Setting<Integer> PORT =
            row("", "server_port", "", SettingType.text("PORT", AddressText::port), "", "The port of that listener");
    public static final Setting<Optional<HostPort>> OBSERVER = row(
            "--observer",
            "",
            "observer",
            SettingType.portOrOff(
                    OptionalInt.of(HostPort.DEFAULT.observerByConvention().port())),
            "",
            "The observer port; unless named, the first client port + 100, on loopback");
    public static final Setting<Optional<HostPort>> METRICS = row(
            "--metrics",
            "TICKETING_METRICS",
            "metrics",
            SettingType.portOrOff(OptionalInt.empty()),
            "off",
            "Serve Prometheus metrics and health here, in plain HTTP; a port alone is on loopback");
    public static final Setting<Path> DATA_DIRECTORY = row(
            "--data-dir",
            "TICKETING_DATA_DIR",
            "data-dir",
            SettingType.DIRECTORY,
            "",
            "Keep the locks in this directory, so that they outlast a restart");
    public static final Setting<Boolean> KEEP_LOCKS = row(
            "--keep-locks",
            "TICKETING_KEEP_LOCKS",
            "keep-locks",
            SettingType.SWITCH,
            "off",
            "Give a single server a data directory in the user's state directory, unless one is named; a node always has one");
    public static final Setting<Boolean> CONSECUTIVE_TOKENS = row(
            "--consecutive-tokens",
            "TICKETING_CONSECUTIVE_TOKENS",
            "consecutive-tokens",
            SettingType.SWITCH,
            "off",
            "Count fencing tokens 1, 2, 3 instead of from the time of day; they repeat when the server forgets its locks");
    public static final Setting<String> CLIENT_TOKEN_FILE = tokenFile(SecretName.CLIENT_TOKEN);
    public static final Setting<String> OBSERVER_TOKEN_FILE = tokenFile(SecretName.OBSERVER_TOKEN);
    public static final Setting<String> LOG_FORMAT = row(
            "--log-format",
            "TICKETING_LOG_FORMAT",
            "",
            SettingType.oneOf("A log format", List.of("text", "json")),
            "text",
            "How lines of the log look, on standard error");
    public static final Setting<String> LOG_LEVEL = row(
            "--log-level",
            "TICKETING_LOG_LEVEL",
            "",
            SettingType.oneOf("A log level", List.of("error", "warn", "info", "debug")),
            "info",
            "How much goes into the log");
    public static final Setting<Boolean> DEBUG = row(
            "", "debug_mode", "debug", SettingType.SWITCH, "off", "Log at the level debug, whatever level is named");

    public static final Setting<Integer> WAITERS_PER_KEY =
            limit("waiters-per-key", LockLimits.DEFAULT.waitersPerKey(), "Places in one key's wait queue");
    public static final Setting<Integer> WAITERS =
            limit("waiters", LockLimits.DEFAULT.waiters(), "Places in all wait queues");
    public static final Setting<Integer> KEYS = limit("keys", LockLimits.DEFAULT.keys(), "Registered keys");
    public static final Setting<Integer> CONNECTIONS =
            limit("connections", LockLimits.DEFAULT.connections(), "Client connections; one more is closed");
    public static final Setting<Integer> PIPELINED_PER_CONNECTION = limit(
            "pipelined-per-connection",
            LockLimits.DEFAULT.pipelinedPerConnection(),
            "Requests of one connection that wait for their reply");

    public static final Setting<Path> HISTORY = row(
            "--history",
            "TICKETING_HISTORY",
            "history.dir",
            SettingType.DIRECTORY,
            "",
            "Keep the history for consoles in this directory too, where it outlasts a restart; one for each node");
    public static final Setting<Integer> HISTORY_SIZE = row(
            "--history-size",
            "",
            "history.size",
            SettingType.number("MIB", "The size of the history in MiB", 1, 1024),
            "1024",
            "The most MiB of history in that directory");
    public static final Setting<Integer> HISTORY_MEMORY = row(
            "--history-memory",
            "",
            "history.memory",
            SettingType.number("MIB", "The memory of the history in MiB", 0, 64),
            "64",
            "The most MiB of history in memory; 0 keeps no history");
    public static final Setting<Duration> HISTORY_AGE = row(
            "--history-age",
            "",
            "history.age",
            SettingType.age("The age of the history"),
            "24h",
            "History older than this is deleted");
    public static final Setting<Integer> HISTORY_RATE = row(
            "--history-rate",
            "",
            "history.rate",
            SettingType.count("The rate of the history", 12000),
            "12000",
            "The most events a second that go into the history; the others are counted as missed");

    public static final Setting<Path> TLS_CERTIFICATE = row(
            "--tls-certificate",
            "TICKETING_TLS_CERTIFICATE",
            "tls.certificate",
            SettingType.PEM_FILE,
            "",
            "A certificate chain in PEM form: a server then speaks TLS, and nodes show it to each other");
    public static final Setting<Path> TLS_KEY = row(
            "--tls-key",
            "TICKETING_TLS_KEY",
            "tls.key",
            SettingType.PEM_FILE,
            "",
            "The certificate's private key in PEM form, unless it is in the certificate's file");

    public static final Setting<HostPort> SELF = row(
            "--self",
            "cluster_self",
            "cluster.self",
            SettingType.text("HOST:PORT", text -> AddressText.read(text, HostPort.DEFAULT)),
            "",
            "This node's client address, as it stands among the peers");
    public static final Setting<PeerList> PEERS = row(
            "--peers",
            "cluster_peers",
            "cluster.peers",
            SettingType.PEER_LISTS,
            "",
            "The client addresses of all 3 or 5 nodes in slot order; again for each wire, which is 0.3 unless named");
    public static final Setting<IdentityFingerprint> IDENTITY = row(
            "",
            IdentityFingerprint.VARIABLE,
            "",
            SettingType.text("HEX", text -> IdentityFingerprint.ofVariable(text).orElseThrow()),
            "",
            "64 hex digits in lower case that tell the clients and nodes of a 0.4 cluster that they belong together");
    public static final Setting<String> RAFT = row(
            "--raft",
            "",
            "cluster.raft",
            SettingType.LOG_ADDRESSES,
            "",
            "Where the nodes' logs listen, in slot order; unless named, at the first wire's client ports + 200");
    public static final Setting<String> RAFT_LISTEN = row(
            "--raft-listen",
            "TICKETING_RAFT_LISTEN",
            "cluster.raft-listen",
            SettingType.text("HOST[:PORT]", text -> text),
            "",
            "Where this node's raft port listens, if not at the address that the other nodes use, as behind NAT");
    public static final Setting<String> RAFT_VIA = row(
            "",
            "TICKETING_RAFT_VIA",
            "",
            SettingType.LOG_ADDRESSES,
            "",
            "Where this node reaches the others' logs, in slot order, if not where they listen");
    public static final Setting<Path> RAFT_TLS_CA = row(
            "--raft-tls-ca",
            "TICKETING_RAFT_TLS_CA",
            "cluster.raft-tls-ca",
            SettingType.PEM_FILE,
            "",
            "Nodes' logs speak TLS, and trust certificates of the authorities in this PEM file alone");
    public static final Setting<Integer> HEARTBEAT = row(
            "--heartbeat-ms",
            "cluster_heartbeat_ms",
            "cluster.heartbeat-ms",
            SettingType.text("MILLIS", TimingReader::heartbeat),
            "100",
            "Only bounds the election time-out, to at least twice this; heartbeats come at half of that time-out");
    public static final Setting<TimingReader.Range> ELECTION_TIMEOUT = row(
            "--election-timeout-ms",
            "cluster_election_timeout_ms",
            "cluster.election-timeout-ms",
            SettingType.text("MIN[..MAX]", TimingReader::electionTimeout),
            "300..600",
            "After how many ms without a leader a node stands for election; unless named, at least three heartbeats");
    public static final Setting<Boolean> JOIN = row(
            "--join",
            "",
            "",
            SettingType.SWITCH,
            "off",
            "At its first start, wait to be taken in with \"members add\" by a cluster that runs without this node");

    /** The keys under which earlier releases read a setting from the file. They keep working. */
    private static final Map<String, Setting<?>> OLDER_KEYS =
            Map.of("cluster.data-dir", DATA_DIRECTORY, "cluster.consecutive-tokens", CONSECUTIVE_TOKENS);

    private ServerSettings() {}

    /** In the order of the manual. */
    public static List<Setting<?>> all() {
        return List.copyOf(ROWS);
    }

    /** The settings that the file may have, by every key that they are known under, in the order of the manual. */
    static Map<String, Setting<?>> byKey() {
        Map<String, Setting<?>> byKey = new LinkedHashMap<>();
        ROWS.stream().filter(row -> !row.key().isEmpty()).forEach(row -> byKey.put(row.key(), row));
        byKey.putAll(new TreeMap<>(OLDER_KEYS));
        return byKey;
    }

    private static <T> Setting<T> row(
            String flag, String variable, String key, SettingType<T> type, String byDefault, String help) {
        Setting<T> row = new Setting<>(flag, variable, key, type, byDefault, help);
        ROWS.add(row);
        return row;
    }

    private static Setting<String> tokenFile(SecretName name) {
        String help = "A file that holds the " + name.title() + ", in place of " + name.variable();
        return row(name.fileOption(), name.fileVariable(), name.fileSetting(), SettingType.TOKEN_FILE, "", help);
    }

    private static Setting<Integer> limit(String name, int byDefault, String help) {
        SettingType<Integer> type = SettingType.count("The limit " + name, byDefault);
        return row(LIMIT_OPTION + " " + name, "", "limits." + name, type, Integer.toString(byDefault), help);
    }
}
