package io.ticketing.app.cli;

import io.ticketing.file.PathText;
import io.ticketing.server.config.ClusterFlags;
import io.ticketing.server.config.TlsFlags;
import io.ticketing.tls.ClientTls;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The certificate that a process shows, and who vouches for the nodes of its cluster; to be mixed in. */
final class CertificateOption {
    private static final String CERTIFICATE_VARIABLE = "TICKETING_TLS_CERTIFICATE";

    @Option(
            names = TlsFlags.CERTIFICATE,
            paramLabel = "FILE",
            scope = CommandLine.ScopeType.INHERIT,
            description = "A certificate chain in PEM form: a server then speaks TLS on all ports, and nodes show it to"
                    + " each other (default: TICKETING_TLS_CERTIFICATE).")
    private @Nullable String certificate;

    @Option(
            names = TlsFlags.KEY,
            paramLabel = "FILE",
            scope = CommandLine.ScopeType.INHERIT,
            description =
                    "The certificate's private key, in PEM form (default: TICKETING_TLS_KEY, or the certificate's file).")
    private @Nullable String key;

    @Option(
            names = ClusterFlags.RAFT_TLS_CA,
            paramLabel = "FILE",
            scope = CommandLine.ScopeType.INHERIT,
            description = "Nodes' logs speak TLS, and trust certificates of the authorities in this PEM file alone"
                    + " (default: TICKETING_RAFT_TLS_CA).")
    private @Nullable String raftTlsCa;

    TlsFlags tls() {
        return new TlsFlags(Optional.ofNullable(certificate), Optional.ofNullable(key));
    }

    Optional<String> raftTlsCa() {
        return Optional.ofNullable(raftTlsCa);
    }

    /** The same for another process of this program; what the environment says it has anyway. */
    List<String> flags() {
        List<String> flags = new ArrayList<>();
        add(flags, TlsFlags.CERTIFICATE, certificate);
        add(flags, TlsFlags.KEY, key);
        add(flags, ClusterFlags.RAFT_TLS_CA, raftTlsCa);
        return flags;
    }

    private static void add(List<String> flags, String name, @Nullable String value) {
        if (value != null) {
            flags.addAll(List.of(name, value));
        }
    }

    /** How to speak to servers that were told the same: the certificate itself is what is trusted. */
    ClientTls ofOwnNodes(Map<String, String> environment) {
        String file = certificate == null ? environment.get(CERTIFICATE_VARIABLE) : certificate;
        return file == null || file.isBlank() ? new ClientTls.Off() : new ClientTls.CaFile(PathText.read(file.trim()));
    }
}
