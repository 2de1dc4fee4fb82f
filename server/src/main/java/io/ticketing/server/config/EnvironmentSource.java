package io.ticketing.server.config;

import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.secret.SecretLookup;
import io.ticketing.secret.SecretName;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The environment as a source, with the names that deployed 0.3 servers have. {@code socket_bind} and {@code server_port}
 * name one 0.3 listener together; the one that is missing has its default. {@code cluster_self} and
 * {@code cluster_peers} make it a node of a cluster. Source: {@code docs/wire.md}, how published clients behave.
 */
final class EnvironmentSource {
    static final String BIND = "socket_bind";
    static final String PORT = "server_port";
    static final String DEBUG = "debug_mode";
    static final String METRICS = "TICKETING_METRICS";
    static final String CLUSTER_SELF = "cluster_self";
    static final String CLUSTER_PEERS = "cluster_peers";
    static final String DATA_DIRECTORY = "TICKETING_DATA_DIR";

    static final String RAFT_VIA = "TICKETING_RAFT_VIA";
    private static final String RAFT_TLS_CA = "TICKETING_RAFT_TLS_CA";
    private static final String TLS_CERTIFICATE = "TICKETING_TLS_CERTIFICATE";
    private static final String TLS_KEY = "TICKETING_TLS_KEY";
    private static final String HEARTBEAT = "cluster_heartbeat_ms";
    private static final String ELECTION_TIMEOUT = "cluster_election_timeout_ms";

    private EnvironmentSource() {}

    /**
     * What it says.
     *
     * @param own the address of a 0.3 listener that says only a part of its own
     */
    static Statements read(Map<String, String> environment, HostPort own, List<ConfigProblem> problems) {
        return new Statements(
                listener(said(environment, BIND), said(environment, PORT), own, problems),
                Optional.empty(),
                stated(environment, METRICS),
                Map.of(),
                stated(environment, DEBUG),
                tokenFiles(environment),
                tls(environment),
                cluster(environment));
    }

    private static @Nullable String said(Map<String, String> environment, String name) {
        String value = environment.get(name);
        return value == null || value.isBlank() ? null : value.trim();
    }

    /** What it says of a certificate. */
    static TlsStatements tls(Map<String, String> environment) {
        return new TlsStatements(stated(environment, TLS_CERTIFICATE), stated(environment, TLS_KEY));
    }

    /** What it says of a cluster. */
    static ClusterStatements cluster(Map<String, String> environment) {
        return new ClusterStatements(
                stated(environment, CLUSTER_SELF),
                stated(environment, CLUSTER_PEERS).stream().toList(),
                Optional.empty(),
                stated(environment, RAFT_VIA),
                stated(environment, RAFT_TLS_CA),
                stated(environment, DATA_DIRECTORY),
                stated(environment, HEARTBEAT),
                stated(environment, ELECTION_TIMEOUT));
    }

    private static Optional<Stated> stated(Map<String, String> environment, String name) {
        return Optional.ofNullable(said(environment, name)).map(value -> new Stated(value, name));
    }

    private static List<Stated> listener(
            @Nullable String bind, @Nullable String port, HostPort own, List<ConfigProblem> problems) {
        if (bind == null && port == null) {
            return List.of();
        }
        try {
            // As a host, 0 is short for 0.0.0.0.
            HostPort bound = bind == null ? own : AddressText.read(bind.equals("0") ? "0.0.0.0" : bind, own);
            HostPort address = port == null ? bound : bound.withPort(AddressText.port(port));
            return List.of(new Stated("0.3=" + address, sourceOf(bind, port)));
        } catch (IllegalArgumentException unreadable) {
            problems.add(new ConfigProblem(sourceOf(bind, port), String.valueOf(unreadable.getMessage())));
            return List.of();
        }
    }

    private static String sourceOf(@Nullable String bind, @Nullable String port) {
        if (bind != null && port != null) {
            return BIND + " and " + PORT;
        }
        return bind == null ? PORT : BIND;
    }

    private static Map<SecretName, Stated> tokenFiles(Map<String, String> environment) {
        Map<SecretName, Stated> files = new EnumMap<>(SecretName.class);
        for (SecretName name : SecretName.values()) {
            SecretLookup.fileOf(name, Optional.empty(), environment)
                    .ifPresent(file -> files.put(name, new Stated(file.path(), file.source())));
        }
        return files;
    }

    static Optional<IdentityFingerprint> identity(Map<String, String> environment, List<ConfigProblem> problems) {
        try {
            return IdentityFingerprint.ofVariable(environment.get(IdentityFingerprint.VARIABLE));
        } catch (IllegalArgumentException unreadable) {
            problems.add(new ConfigProblem(IdentityFingerprint.VARIABLE, String.valueOf(unreadable.getMessage())));
            return Optional.empty();
        }
    }
}
