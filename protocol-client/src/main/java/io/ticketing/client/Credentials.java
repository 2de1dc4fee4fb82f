package io.ticketing.client;

import io.ticketing.protocol.ClientToken;
import io.ticketing.secret.SecretFile;
import io.ticketing.secret.SecretLookup;
import io.ticketing.tls.ClientTls;
import io.ticketing.tls.TlsSetup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The client token and the trusted certificates with which a client opens a connection.
 *
 * @param tokenProblem the reason why there is no token, if its file has never been usable
 */
record Credentials(TlsSetup tls, ClientToken token, Optional<Refusal> tokenProblem) {
    static Credentials read(ClientOptions options, Optional<Path> tokenFile) {
        TlsSetup tls = TlsSetup.of(options.tls());
        return tokenFile
                .map(file -> withTokenOf(file, tls))
                .orElseGet(() -> new Credentials(tls, options.clientToken(), Optional.empty()));
    }

    private static Credentials withTokenOf(Path file, TlsSetup tls) {
        SecretLookup lookup = new SecretFile(file.toAbsolutePath().toString(), "The client token's file").read();
        if (lookup instanceof SecretLookup.Found found) {
            return new Credentials(tls, ClientToken.of(found.secret().reveal()), Optional.empty());
        }
        String why = ((SecretLookup.Refused) lookup).problem().toString();
        return new Credentials(tls, ClientToken.NONE, Optional.of(new Refusal(Refusal.Reason.AUTH_FAILED, why)));
    }

    /**
     * Reads the files again. A file that has become unusable keeps its last content, because somebody may be replacing
     * it. A pipe is not read again.
     */
    Credentials readAgain(ClientTls choice, Optional<Path> tokenFile) {
        TlsSetup nextTls = readAgain(choice);
        return tokenFile
                .filter(Files::isRegularFile)
                .map(file -> withTokenOf(file, nextTls))
                .filter(read -> read.tokenProblem.isEmpty() || tokenProblem.isPresent())
                .orElseGet(() -> new Credentials(nextTls, token, tokenProblem));
    }

    private TlsSetup readAgain(ClientTls choice) {
        if (choice instanceof ClientTls.CaFile authorities && Files.isRegularFile(authorities.file())) {
            TlsSetup read = TlsSetup.of(choice);
            return read instanceof TlsSetup.Broken && tls instanceof TlsSetup.Ready ? tls : read;
        }
        return tls;
    }

    /** Returns the reason why no connection can be opened with these credentials, if there is one. */
    Optional<Refusal> problem() {
        return tls instanceof TlsSetup.Broken broken
                ? Optional.of(new Refusal(Refusal.Reason.TLS, broken.problem()))
                : tokenProblem;
    }
}
