package io.ticketing.server.config;

import io.ticketing.file.PathText;
import io.ticketing.server.net.CertificatePair;
import io.ticketing.tls.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Checks that a certificate is there, whole, and has its key. */
final class TlsCheck {
    private static final String NEEDS_BOTH =
            "TLS needs a certificate and its key; name the files of both, with " + TlsFlags.CERTIFICATE + " and "
                    + TlsFlags.KEY + ", or one that holds both with " + TlsFlags.CERTIFICATE + ".";

    private final TlsStatements statements;
    private final List<ConfigProblem> problems;

    TlsCheck(TlsStatements statements, List<ConfigProblem> problems) {
        this.statements = statements;
        this.problems = problems;
    }

    /** The files; empty without TLS, and after a problem. */
    Optional<TlsFiles> check() {
        if (statements.isSilent()) {
            return Optional.empty();
        }
        if (statements.certificate().isEmpty()) {
            problems.add(statements.key().orElseThrow().problem(NEEDS_BOTH));
            return Optional.empty();
        }
        Stated certificate = statements.certificate().get();
        Stated key = statements.key().orElse(certificate);
        return files(certificate, key).filter(files -> isReadable(files.key(), key) && isUsable(files, certificate));
    }

    private Optional<TlsFiles> files(Stated certificate, Stated key) {
        try {
            return Optional.of(new TlsFiles(PathText.read(certificate.value()), PathText.read(key.value())));
        } catch (InvalidPathException unreadable) {
            problems.add(certificate.problem("This is not a path (" + unreadable.getReason() + "); name a file."));
            return Optional.empty();
        }
    }

    private boolean isReadable(Path key, Stated stated) {
        if (Files.isReadable(key)) {
            return true;
        }
        problems.add(stated.problem("The file " + key + " cannot be read; check its path and permissions."));
        return false;
    }

    private boolean isUsable(TlsFiles files, Stated stated) {
        try {
            if (statements.key().isEmpty() && !PemFile.read(files.key()).hasPrivateKey()) {
                problems.add(stated.problem(NEEDS_BOTH));
                return false;
            }
            var _ = CertificatePair.read(files);
            return true;
        } catch (IOException unusable) {
            problems.add(stated.problem(String.valueOf(unusable.getMessage())));
            return false;
        }
    }
}
