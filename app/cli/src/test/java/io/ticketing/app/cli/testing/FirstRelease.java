package io.ticketing.app.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.testing.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/** Compiles the first release from git, against the current libraries, resources and generated observer messages. */
public final class FirstRelease {
    private static final String COMMIT = "3d6951a";

    private FirstRelease() {}

    /**
     * Builds the release in this directory if necessary, and returns its program. Skips the test if the clone lacks
     * the commit.
     */
    public static ChildJvm program(Path directory) throws IOException, InterruptedException {
        Path classes = directory.resolve("classes");

        if (Files.notExists(classes)) {
            Shell shell = new Shell(directory);
            String git = "git -C '" + Path.of("../..").toRealPath() + "'";
            String type = shell.run(git + " cat-file -t " + COMMIT).strip();
            if (!type.equals("commit")) {
                String reason = "Skipped: git does not find the first release, " + COMMIT + ", in this clone: " + type;
                System.err.println(reason);
                Assumptions.abort(reason);
            }
            String printed = shell.run(
                    """
            set -e
            %s archive %s protocol-client/src/main/java server/src/main/java app/src/main/java | tar -xf -
            find . -name '*.java' > sources
            %s -nowarn -parameters -d compiled @sources
            # The texts lie beside the sources, in packages that the current class path lacks.
            cp -R app/src/main/java/. compiled
            mv compiled classes
            """
                            .formatted(git, COMMIT, ChildJvm.javacShellCommand()));
            assertThat(classes).as(printed).exists();
        }
        return TicketingProcess.asLaunched().withClassesFrom(classes);
    }
}
