package io.ticketing.app.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.testing.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/** A released version, compiled from git against the current libraries and resources. */
public record Release(String commit) {
    public static final Release LATEST = new Release("a618656");

    private static final String MODULES =
            "protocol-client server app/operations app/drills app/learn app/console app/cli";

    /**
     * Builds the release below this directory if necessary, and returns its program. Skips the test if the clone lacks
     * the commit.
     */
    public ChildJvm program(Path releases) throws IOException, InterruptedException {
        Path directory = Files.createDirectories(releases.resolve(commit));
        Path classes = directory.resolve("classes");

        if (Files.notExists(classes)) {
            Shell shell = new Shell(directory);
            // CI runs as root, and Git refuses a clone that another user owns.
            String git = "git -c safe.directory='%1$s' -C '%1$s'"
                    .formatted(Path.of("../..").toRealPath());
            String type = shell.run(git + " cat-file -t " + commit).strip();
            if (!type.equals("commit")) {
                String reason = "Skipped: git does not find the release " + commit + " in this clone: " + type;
                System.err.println(reason);
                Assumptions.abort(reason);
            }
            String printed = shell.run("""
            set -e
            mkdir compiled
            # Texts and style sheets lie beside the sources.
            for module in %1$s; do %2$s archive %3$s:$module/src/main/java | tar -xf - -C compiled; done
            %2$s archive %3$s:protocol-client/src/main/proto | tar -xf - -C compiled
            # The build has downloaded this compiler.
            protoc=$(find '%5$s' -name 'protoc-*.exe' | head -n 1)
            "$protoc" -I compiled --java_out=compiled $(find compiled -name '*.proto')
            find compiled -name '*.java' > sources
            %4$s -nowarn -parameters -d compiled @sources
            mv compiled classes
            """.formatted(
                            MODULES,
                            git,
                            commit,
                            ChildJvm.javacShellCommand(),
                            Path.of("../../protocol-client/target").toRealPath()));
            assertThat(classes).as(printed).exists();
        }
        return TicketingProcess.fromClasses().withClassesFrom(classes);
    }
}
