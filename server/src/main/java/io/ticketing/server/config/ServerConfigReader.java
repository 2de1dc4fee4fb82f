package io.ticketing.server.config;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads a server's configuration: flags before the environment, the environment before the file, then the defaults. */
public final class ServerConfigReader {

    private final Map<String, String> environment;
    private final List<ConfigProblem> problems = new ArrayList<>();
    private final Statements fromFlags;
    private final Statements fromFile;

    private ServerConfigReader(Optional<Path> file, Map<String, String> environment, ServerFlags flags) {
        this.environment = environment;
        this.fromFlags = FlagSource.read(flags);
        this.fromFile = file.map(path -> FileSource.read(path, problems)).orElse(Statements.NONE);
    }

    /**
     * Merges and checks all sources. A setting is taken whole from the highest source that names it; the listeners are
     * one setting, and so are a cluster's peers.
     *
     * @param file the configuration file, if one was named
     * @param environment such as {@link System#getenv()}
     */
    public static ConfigOutcome read(Optional<Path> file, Map<String, String> environment, ServerFlags flags) {
        return new ServerConfigReader(file, environment, flags).read();
    }

    private ConfigOutcome read() {
        Optional<IdentityFingerprint> identity = EnvironmentSource.identity(environment, problems);
        Optional<StatedCluster> cluster = cluster(identity);
        HostPort own = cluster.map(ServerConfigReader::own03).orElse(HostPort.DEFAULT);
        Statements merged = fromFlags
                .over(EnvironmentSource.read(environment, own, problems))
                .over(fromFile);
        TokenStatements tokens = TokenStatements.read(merged, environment, problems);
        return new StatementCheck(merged, tokens, identity, cluster, problems)
                .check()
                .<ConfigOutcome>map(config -> new ConfigOutcome.Valid(config, tokens.warnings()))
                .orElseGet(() -> new ConfigOutcome.Invalid(List.copyOf(problems)));
    }

    /** What the environment says of a cluster without naming one may be meant for other servers. */
    private Optional<StatedCluster> cluster(Optional<IdentityFingerprint> identity) {
        ClusterStatements merged =
                fromFlags.cluster().over(EnvironmentSource.cluster(environment)).over(fromFile.cluster());
        return new ClusterCheck(merged, environment, identity, problems)
                .check(fromFlags.cluster().over(fromFile.cluster()));
    }

    private static HostPort own03(StatedCluster cluster) {
        HostPort own = cluster.config().self().clients().get(WireVersion.V0_3);
        return own == null ? HostPort.DEFAULT : own;
    }
}
