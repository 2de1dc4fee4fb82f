package io.ticketing.tls;

import java.nio.file.Path;

/**
 * Specifies whether a client uses TLS, and which certificates it trusts. Host names are verified, except with
 * {@link Insecure}.
 */
public sealed interface ClientTls {
    /**
     * Has one constant for each record that implements this interface, so that the compiler can check a switch for
     * completeness on Java 17.
     */
    enum Type {
        OFF,
        SYSTEM_ROOTS,
        CA_FILE,
        INSECURE
    }

    /** Returns the constant that identifies this record in a switch. */
    Type type();

    /** The client does not use TLS. */
    record Off() implements ClientTls {
        @Override
        public Type type() {
            return Type.OFF;
        }
    }

    /** The client trusts the certificate authorities that this Java runtime trusts. */
    record SystemRoots() implements ClientTls {
        @Override
        public Type type() {
            return Type.SYSTEM_ROOTS;
        }
    }

    /** The client trusts only the certificate authorities in this PEM file. */
    record CaFile(Path file) implements ClientTls {
        @Override
        public Type type() {
            return Type.CA_FILE;
        }
    }

    /**
     * The client trusts any certificate. The traffic is encrypted, but an attacker can impersonate the server. Use it
     * only in tests.
     */
    record Insecure() implements ClientTls {
        @Override
        public Type type() {
            return Type.INSECURE;
        }
    }
}
