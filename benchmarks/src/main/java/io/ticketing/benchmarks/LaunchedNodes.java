package io.ticketing.benchmarks;

import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.secret.SecretName;
import io.ticketing.server.config.ServerSettings;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Starts Ticketing nodes through a launcher, as users do. The launcher may be that of an older version, so no new flags
 * are used.
 */
public final class LaunchedNodes {
    private LaunchedNodes() {}

    /**
     * Returns a node's command. The node has the default settings and no tokens, whatever the caller's variables say. It
     * stops when its standard input is closed, so that it cannot outlive a benchmark that is killed.
     */
    public static ProcessBuilder command(String launcher, ClusterPlan plan, int slot) {
        String self = plan.client(slot).toString();
        String peers = plan.peers().getFirst();
        String data = plan.directory().resolve("node-" + slot).toString();
        ProcessBuilder node = new ProcessBuilder(
                launcher, "serve", "--self", self, "--peers", peers, "--data-dir", data, "--stop-with-stdin");
        Map<String, String> environment = node.environment();
        ServerSettings.all().forEach(setting -> environment.remove(setting.variable()));
        Stream.of(SecretName.values()).forEach(secret -> environment.remove(secret.variable()));
        environment.put(IdentityFingerprint.VARIABLE, plan.fingerprint().toString());
        return node;
    }

    /** Returns the JVM option that names a clone's start-up cache. The package's command line is too long to read. */
    public static Optional<String> cacheOptionOf(Process node) {
        return node.info().commandLine().stream()
                .flatMap(line -> Stream.of(line.split(" ")))
                .filter(option -> option.startsWith("-XX:AOTCache=") || option.startsWith("-XX:SharedArchiveFile="))
                .findFirst();
    }
}
