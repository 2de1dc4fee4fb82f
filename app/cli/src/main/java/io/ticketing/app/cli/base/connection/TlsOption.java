package io.ticketing.app.cli.base.connection;

import io.ticketing.app.cli.base.CommandPart;
import io.ticketing.tls.ClientTls;
import io.ticketing.tls.TlsSetup;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** The TLS options of client commands, as a picocli mixin. */
public final class TlsOption extends CommandPart {
    @ArgGroup
    private Choice choice = new Choice();

    private @Nullable ClientTls chosen;

    /** These options are mutually exclusive. */
    static final class Choice {
        @Option(names = "--tls", description = "Use TLS, and trust the JVM's default certificate authorities.")
        private boolean systemRoots;

        @Option(
                names = "--tls-ca",
                paramLabel = "FILE",
                description = "Use TLS, and trust only the certificate authorities in this PEM file.")
        private @Nullable Path caFile;

        @Option(
                names = "--tls-insecure",
                description = "Use TLS without verifying the server's certificate. Use this only for tests.")
        private boolean insecure;
    }

    /** Returns the validated TLS settings. The first call warns about {@code --tls-insecure}. */
    public ClientTls tls() {
        if (chosen == null) {
            chosen = checked(choose());
        }
        return chosen;
    }

    private ClientTls checked(ClientTls tls) {
        if (TlsSetup.of(tls) instanceof TlsSetup.Broken broken) {
            throw usageError(broken.sentence());
        }
        if (tls instanceof ClientTls.Insecure) {
            warn("--tls-insecure does not verify the certificate, so anybody can pretend to be the server.");
        }
        return tls;
    }

    private ClientTls choose() {
        if (choice.insecure) {
            return new ClientTls.Insecure();
        }
        if (choice.caFile != null) {
            return new ClientTls.CaFile(choice.caFile);
        }
        return choice.systemRoots ? new ClientTls.SystemRoots() : new ClientTls.Off();
    }
}
