package io.ticketing.app.cli.drills;

import io.ticketing.app.cli.base.SettingOptions;
import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.config.Setting;
import io.ticketing.server.config.SettingValues;
import io.ticketing.tls.ClientTls;
import java.util.ArrayList;
import java.util.List;

/** The options for the TLS certificate of a cluster's nodes and for the certificate authority that signed it. */
final class CertificateOptions extends SettingOptions {
    static final List<Setting<?>> ROWS =
            List.of(ServerSettings.TLS_CERTIFICATE, ServerSettings.TLS_KEY, ServerSettings.RAFT_TLS_CA);

    CertificateOptions() {
        super(ROWS);
    }

    /**
     * Returns a cluster configuration in which the nodes get these flags and their clients trust the nodes'
     * certificate. The nodes inherit the environment, so variables need not be passed on.
     */
    static ClusterPlan applyTo(ClusterPlan plan, ServerFlags flags) {
        ClientTls clients = SettingValues.of(flags, System.getenv())
                .find(ServerSettings.TLS_CERTIFICATE)
                .<ClientTls>map(ClientTls.CaFile::new)
                .orElseGet(ClientTls.Off::new);
        List<String> arguments = new ArrayList<>();
        ROWS.forEach(row -> flags.of(row).forEach(value -> arguments.addAll(List.of(row.flag(), value))));
        return plan.withTls(clients, arguments);
    }
}
