package io.ticketing.app.cli;

import io.ticketing.tls.ClientTls;
import io.ticketing.tls.TlsSetup;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** The TLS options of client commands, as a picocli mixin. */
final class TlsOption extends CommandPart {
    @ArgGroup
    private Choice choice = new Choice();

    private @Nullable ClientTls chosen;

    /** These options are mutually exclusive. */
    static final class Choice {
        @Option(names = "--tls", description = "Speak TLS, and trust the authorities that this Java trusts.")
        private boolean systemRoots;

        @Option(
                names = "--tls-ca",
                paramLabel = "FILE",
                description = "Speak TLS, and trust the authorities in this PEM file alone.")
        private @Nullable Path caFile;

        @Option(names = "--tls-insecure", description = "Speak TLS with anybody; for tests only.")
        private boolean insecure;
    }

    /** Returns the validated TLS settings. The first call warns about {@code --tls-insecure}. */
    ClientTls tls() {
        if (chosen == null) {
            chosen = checked(choose());
        }
        return chosen;
    }

    private ClientTls checked(ClientTls tls) {
        if (TlsSetup.of(tls) instanceof TlsSetup.Broken broken) {
            throw wrong(broken.sentence());
        }
        if (tls instanceof ClientTls.Insecure) {
            warn("with --tls-insecure anybody can pretend to be the server.");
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
