package io.ticketing.benchmarks;

import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.server.config.ServerSettings;
import java.util.Map;

/**
 * Ticketing nodes that a launcher starts, as it does for users. The launcher may be that of an older version, so no new
 * flags are used.
 */
public record TicketingPlan(String launcher, ClusterPlan cluster) {
    /** Returns the node's command. The node has the default settings, whatever the caller's variables say. */
    public ProcessBuilder node(int slot) {
        String self = cluster.client(slot).toString();
        String data = cluster.directory().resolve("node-" + slot).toString();
        ProcessBuilder node = new ProcessBuilder(
                launcher, "serve", "--self", self, "--peers", cluster.peers().getFirst(), "--data-dir", data);
        Map<String, String> environment = node.environment();
        ServerSettings.all().forEach(setting -> environment.remove(setting.variable()));
        environment.put(IdentityFingerprint.VARIABLE, cluster.fingerprint().toString());
        return node;
    }
}
