package io.ticketing.tls;

import java.nio.file.Path;

/** Whether a client speaks TLS, and whom it trusts. Host names are verified but for {@link Insecure}. */
public sealed interface ClientTls {
    /** One for each record, for a switch that the compiler checks on Java 17. */
    enum Type {
        OFF,
        SYSTEM_ROOTS,
        CA_FILE,
        INSECURE
    }

    /** Which of the records this is. */
    Type type();

    /** Plain text. */
    record Off() implements ClientTls {
        @Override
        public Type type() {
            return Type.OFF;
        }
    }

    /** The authorities that this Java trusts. */
    record SystemRoots() implements ClientTls {
        @Override
        public Type type() {
            return Type.SYSTEM_ROOTS;
        }
    }

    /** The authorities in this PEM file, and no others. */
    record CaFile(Path file) implements ClientTls {
        @Override
        public Type type() {
            return Type.CA_FILE;
        }
    }

    /** Anybody: what is sent is hidden from onlookers, but not from who pretends to be the server. For tests only. */
    record Insecure() implements ClientTls {
        @Override
        public Type type() {
            return Type.INSECURE;
        }
    }
}
