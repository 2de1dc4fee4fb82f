package io.ticketing.benchmarks;

import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.secret.SecretName;
import io.ticketing.server.config.ServerSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Starts Ticketing nodes through a launcher, as users do. The launcher may be that of an older version, so no new flags
 * are used.
 */
public final class LaunchedNodes {
    private LaunchedNodes() {}

    /** Returns the command of a cluster's node. */
    public static ProcessBuilder command(String launcher, ClusterPlan plan, int slot) {
        String self = plan.client(slot).toString();
        String peers = plan.peers().getFirst();
        String data = plan.directory().resolve("node-" + slot).toString();
        ProcessBuilder node = serve(launcher, List.of("--self", self, "--peers", peers, "--data-dir", data));
        node.environment().put(IdentityFingerprint.VARIABLE, plan.fingerprint().toString());
        return node;
    }

    /**
     * Returns a server's command. Except for these flags, the server has the default settings and no tokens, whatever the
     * caller's variables say. It stops when its standard input is closed, so that it cannot outlive a benchmark that is
     * killed.
     */
    static ProcessBuilder serve(String launcher, List<String> flags) {
        ProcessBuilder server = new ProcessBuilder(launcher, "serve", "--stop-with-stdin");
        server.command().addAll(flags);
        Map<String, String> environment = server.environment();
        ServerSettings.all().forEach(setting -> environment.remove(setting.variable()));
        Stream.of(SecretName.values()).forEach(secret -> environment.remove(secret.variable()));
        return server;
    }

    /** Returns the JVM option that names a server's start-up cache. Older versions also used class-data archives. */
    public static Optional<String> cacheOptionOf(Process server) {
        return server.info().commandLine().stream()
                .flatMap(line -> Stream.of(line.split(" ")))
                .filter(option -> option.startsWith("-XX:AOTCache=") || option.startsWith("-XX:SharedArchiveFile="))
                .findFirst();
    }
}
