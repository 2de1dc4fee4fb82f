package io.ticketing.app.drills.cluster;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.file.TextFile;
import io.ticketing.file.UnreadableText;
import io.ticketing.file.WholeFile;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.IdentityFingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/** Generates and stores an identity fingerprint for a local cluster for which the user gave none. */
public final class ClusterIdentity {
    private static final String FILE = "identity-fingerprint.txt";
    private static final int MAX_BYTES = 1_024;

    private ClusterIdentity() {}

    static IdentityFingerprint random() {
        byte[] bytes = new byte[32];
        new SecureRandom().nextBytes(bytes);
        return IdentityFingerprint.parse(HexFormat.of().formatHex(bytes));
    }

    /**
     * Returns the fingerprint stored in this data directory, so that the cluster can be restarted. If there is none, it
     * generates and stores one.
     *
     * @throws IOException with a message for the user, if the fingerprint cannot be read or written
     */
    public static IdentityFingerprint loadOrCreate(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        Optional<IdentityFingerprint> kept = read(file);
        if (kept.isPresent()) {
            return kept.get();
        }
        IdentityFingerprint fresh = random();
        WholeFile.writeWithBackup(file, (fresh + "\n").getBytes(StandardCharsets.UTF_8), WholeFile.Readers.AS_USUAL);
        return fresh;
    }

    private static Optional<IdentityFingerprint> read(Path file) throws IOException {
        try {
            return Files.exists(file)
                    ? IdentityFingerprint.ofVariable(TextFile.read(file, MAX_BYTES))
                    : Optional.empty();
        } catch (UnreadableText unreadable) {
            throw new ProblemException(unreadable.problem(file), unreadable);
        } catch (IllegalArgumentException damaged) {
            throw new ProblemException(
                    AppProblem.of("identity.kept", file, Problem.from(damaged), IdentityFingerprint.VARIABLE));
        }
    }
}
