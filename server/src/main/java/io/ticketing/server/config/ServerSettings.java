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
 * The list of all server settings. Each setting has a flag, an environment variable, a key in the configuration file, a
 * type, a default and a help text. The options of {@code serve}, the file's keys, the reference in
 * {@code docs/configuration.md} and the sample file are all derived from this list.
 *
 * <p>A new setting is validated automatically at startup; read its value with {@code config.settings().get(SETTING)}.
 * The secret tokens are not in this list, so that nothing can print them.
 */
public final class ServerSettings {
    /** The command-line option that all limits share, as in {@code --limit keys}. */
    public static final String LIMIT_OPTION = "--limit";

    /** The end of an error message that tells the user how to choose another raft address. */
    public static final String RAFT_OPTIONS = "--raft, or with --raft-listen if the node is behind NAT";

    private static final List<Setting<?>> ROWS = new ArrayList<>();

    public static final Setting<Listener> LISTEN = row(
            "--listen",
            "",
            "listen",
            SettingType.LISTENERS,
            "0.3=127.0.0.1:5225",
            "Listen for clients of this wire at this address; may be repeated. By default, a cluster node listens at"
                    + " its own address in the list of peers");
    public static final Setting<String> BIND = row(
            "",
            "socket_bind",
            "",
            SettingType.text("HOST", host -> host),
            "",
            "The host of a single wire 0.3 listener that replaces the listeners in the configuration file. The raft"
                    + " port usually listens on this host too");
    public static final Setting<Integer> PORT = row(
            "",
            "server_port",
            "",
            SettingType.text("PORT", AddressText::port),
            "",
            "The port of a single wire 0.3 listener that replaces the listeners in the configuration file");
    public static final Setting<Optional<HostPort>> OBSERVER = row(
            "--observer",
            "",
            "observer",
            SettingType.portOrOff(
                    OptionalInt.of(HostPort.DEFAULT.observerByConvention().port())),
            "",
            "The read-only port for consoles and other observers. The default is the first client port + 100, on"
                    + " loopback");
    public static final Setting<Optional<HostPort>> METRICS = row(
            "--metrics",
            "TICKETING_METRICS",
            "metrics",
            SettingType.portOrOff(OptionalInt.empty()),
            "off",
            "Serve Prometheus metrics and health checks at this address, over plain HTTP. A port without a host"
                    + " listens on loopback");
    public static final Setting<Path> DATA_DIRECTORY = row(
            "--data-dir",
            "TICKETING_DATA_DIR",
            "data-dir",
            SettingType.DIRECTORY,
            "",
            "Keep the locks, the history and the journal in this directory instead of in the user's state directory."
                    + " Every reply then waits for the disk");
    public static final Setting<Boolean> KEEP_LOCKS = row(
            "--keep-locks",
            "TICKETING_KEEP_LOCKS",
            "keep-locks",
            SettingType.SWITCH,
            "",
            "Make every reply of a single server wait for the disk, so that it need not pause after a crash. By"
                    + " default, only leases above a minute wait. Off keeps the locks only in memory, unless a data directory is set");
    public static final Setting<Boolean> IN_MEMORY = row(
            "--in-memory",
            "",
            "",
            SettingType.SWITCH,
            "off",
            "Keep a single server's locks only in memory, so that a restart can give a held key to a second client");
    public static final Setting<Boolean> CONSECUTIVE_TOKENS = row(
            "--consecutive-tokens",
            "TICKETING_CONSECUTIVE_TOKENS",
            "consecutive-tokens",
            SettingType.SWITCH,
            "off",
            "Number fencing tokens 1, 2, 3 instead of starting from the current time. Tokens then repeat if the"
                    + " server loses its locks");
    public static final Setting<String> CLIENT_TOKEN_FILE = tokenFile(SecretName.CLIENT_TOKEN);
    public static final Setting<Path> CLIENT_TOKENS_DIRECTORY = row(
            "--client-tokens-dir",
            "TICKETING_CLIENT_TOKENS_DIR",
            "client-tokens-dir",
            SettingType.DIRECTORY,
            "",
            "Accept the client tokens in this directory, one in each file and named after it. Changes take effect"
                    + " without a restart");
    public static final Setting<String> OBSERVER_TOKEN_FILE = tokenFile(SecretName.OBSERVER_TOKEN);
    public static final Setting<String> MONITOR_TOKEN_FILE = tokenFile(SecretName.MONITOR_TOKEN);
    public static final Setting<Boolean> MONITOR = row(
            "--monitor",
            "TICKETING_MONITOR",
            "monitor",
            SettingType.text("on|off", SettingType.SWITCH.reader()),
            "on",
            "Run the built-in monitor, which keeps the diagnosis and the incidents in the journal. It needs the observer port");
    public static final Setting<Path> NAMES = row(
            "--names",
            "",
            "names",
            SettingType.NAMES_FILE,
            "",
            "A table of names in YAML or CSV for the built-in monitor. Changes take effect without a restart");
    public static final Setting<String> LOG_FORMAT = row(
            "--log-format",
            "TICKETING_LOG_FORMAT",
            "",
            SettingType.oneOf("A log format", List.of("text", "json")),
            "text",
            "The format of the log, which is written to standard error");
    public static final Setting<String> LOG_LEVEL = row(
            "--log-level",
            "TICKETING_LOG_LEVEL",
            "",
            SettingType.oneOf("A log level", List.of("error", "warn", "info", "debug")),
            "info",
            "The lowest level of messages that are logged");
    public static final Setting<Boolean> DEBUG = row(
            "",
            "debug_mode",
            "debug",
            SettingType.SWITCH,
            "off",
            "Log at debug level, regardless of the configured log level");

    public static final Setting<Integer> WAITERS_PER_KEY =
            limit("waiters-per-key", LockLimits.DEFAULT.waitersPerKey(), "The maximum number of waiters for one key");
    public static final Setting<Integer> WAITERS =
            limit("waiters", LockLimits.DEFAULT.waiters(), "The maximum number of waiters for all keys together");
    public static final Setting<Integer> KEYS =
            limit("keys", LockLimits.DEFAULT.keys(), "The maximum number of keys in the lock table");
    public static final Setting<Integer> CONNECTIONS = limit(
            "connections",
            LockLimits.DEFAULT.connections(),
            "The number of client connections that may stay. Up to 256 more are served briefly, so that an operator can still get in");
    public static final Setting<Integer> PIPELINED_PER_CONNECTION = limit(
            "pipelined-per-connection",
            LockLimits.DEFAULT.pipelinedPerConnection(),
            "The maximum number of unanswered requests on one connection");

    public static final Setting<Optional<Path>> HISTORY = row(
            "--history",
            "TICKETING_HISTORY",
            "history.dir",
            SettingType.DIRECTORY_OR_OFF,
            "",
            "Write the history that consoles go back to, and the journal, into this directory, which no other server may"
                    + " use. The default is the folder history in the data directory. Off keeps both only in memory");
    public static final Setting<Integer> HISTORY_SIZE = row(
            "--history-size",
            "",
            "history.size",
            SettingType.number("MIB", "The size of the history in MiB", 1, 1024),
            "1024",
            "The maximum size of the history on disk, in MiB, without the journal");
    public static final Setting<Integer> HISTORY_MEMORY = row(
            "--history-memory",
            "",
            "history.memory",
            SettingType.number("MIB", "The memory of the history in MiB", 0, 64),
            "64",
            "The maximum size of the history in memory, in MiB. 0 turns the history off");
    public static final Setting<Duration> HISTORY_AGE = row(
            "--history-age",
            "",
            "history.age",
            SettingType.age("The age of the history"),
            "24h",
            "Delete history that is older than this");
    public static final Setting<Integer> HISTORY_RATE = row(
            "--history-rate",
            "",
            "history.rate",
            SettingType.count("The rate of the history", 12000),
            "12000",
            "The maximum number of events per second that the history stores. Further events are counted as missed");

    public static final Setting<Path> TLS_CERTIFICATE = row(
            "--tls-certificate",
            "TICKETING_TLS_CERTIFICATE",
            "tls.certificate",
            SettingType.PEM_FILE,
            "",
            "A certificate chain in PEM format. It turns on TLS for the client and observer ports, and identifies the"
                    + " node if the raft port uses TLS");
    public static final Setting<Path> TLS_KEY = row(
            "--tls-key",
            "TICKETING_TLS_KEY",
            "tls.key",
            SettingType.PEM_FILE,
            "",
            "The certificate's private key in PEM format. Not needed if the certificate file contains the key");

    public static final Setting<HostPort> SELF = row(
            "--self",
            "cluster_self",
            "cluster.self",
            SettingType.text("HOST:PORT", text -> AddressText.read(text, HostPort.DEFAULT)),
            "",
            "This node's client address, exactly as it appears in the list of peers");
    public static final Setting<PeerList> PEERS = row(
            "--peers",
            "cluster_peers",
            "cluster.peers",
            SettingType.PEER_LISTS,
            "",
            "The client addresses of all 3 or 5 nodes, in the same order on every node; a node's index is its slot."
                    + " Repeat it for each wire (default: 0.3)");
    public static final Setting<IdentityFingerprint> IDENTITY = row(
            "",
            IdentityFingerprint.VARIABLE,
            "",
            SettingType.text("HEX", text -> IdentityFingerprint.ofVariable(text).orElseThrow()),
            "",
            "The cluster's identity fingerprint: 64 lowercase hex digits, the same for all nodes and clients."
                    + " Required for wire 0.4");
    public static final Setting<String> RAFT = row(
            "--raft",
            "",
            "cluster.raft",
            SettingType.RAFT_ADDRESSES,
            "",
            "The raft addresses that the nodes use to reach each other, in the order of the peers. The default is the"
                    + " first wire's client ports + 200");
    public static final Setting<String> RAFT_LISTEN = row(
            "--raft-listen",
            "TICKETING_RAFT_LISTEN",
            "cluster.raft-listen",
            SettingType.text("HOST[:PORT]", text -> text),
            "",
            "The address that this node's raft port binds to, if it differs from the address that the other nodes"
                    + " use, for example behind NAT");
    public static final Setting<String> RAFT_VIA = row(
            "",
            "TICKETING_RAFT_VIA",
            "",
            SettingType.RAFT_ADDRESSES,
            "",
            "The addresses that this node dials instead of the raft addresses, in the order of the peers, for example"
                    + " to go through a proxy");
    public static final Setting<Path> RAFT_TLS_CA = row(
            "--raft-tls-ca",
            "TICKETING_RAFT_TLS_CA",
            "cluster.raft-tls-ca",
            SettingType.PEM_FILE,
            "",
            "Use mutual TLS on the raft port, and trust only the certificate authorities in this PEM file");
    public static final Setting<Integer> HEARTBEAT = row(
            "--heartbeat-ms",
            "cluster_heartbeat_ms",
            "cluster.heartbeat-ms",
            SettingType.text("MILLIS", TimingReader::heartbeat),
            "100",
            "Only sets a lower limit for the election timeout, of twice this value. Heartbeats are sent at half of"
                    + " the minimum election timeout");
    public static final Setting<TimingReader.Range> ELECTION_TIMEOUT = row(
            "--election-timeout-ms",
            "cluster_election_timeout_ms",
            "cluster.election-timeout-ms",
            SettingType.text("MIN[..MAX]", TimingReader::electionTimeout),
            "300..600",
            "How many milliseconds a follower waits without hearing from a leader before it starts an election. A"
                    + " slow cluster waits longer by itself. The default is at least three times the heartbeat setting");
    public static final Setting<Boolean> JOIN = row(
            "--join",
            "",
            "",
            SettingType.SWITCH,
            "off",
            "On the first start, wait until \"members add\" adds this node to a running cluster");

    /** Keys that earlier releases used in the configuration file. They are still accepted. */
    private static final Map<String, Setting<?>> OLDER_KEYS =
            Map.of("cluster.data-dir", DATA_DIRECTORY, "cluster.consecutive-tokens", CONSECUTIVE_TOKENS);

    private ServerSettings() {}

    /** Returns all settings in the order in which the manual lists them. */
    public static List<Setting<?>> all() {
        return List.copyOf(ROWS);
    }

    /**
     * Maps every key that the configuration file accepts, including older keys, to its setting, in the manual's order.
     */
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
        String help = "Read the " + name.title() + " from this file instead of from " + name.variable();
        return row(name.fileOption(), name.fileVariable(), name.fileSetting(), SettingType.TOKEN_FILE, "", help);
    }

    private static Setting<Integer> limit(String name, int byDefault, String help) {
        SettingType<Integer> type = SettingType.count("The limit " + name, byDefault);
        return row(LIMIT_OPTION + " " + name, "", "limits." + name, type, Integer.toString(byDefault), help);
    }
}
