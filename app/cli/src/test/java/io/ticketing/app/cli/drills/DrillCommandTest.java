package io.ticketing.app.cli.drills;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.testing.Shell;
import io.ticketing.app.drills.cluster.FreePorts;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.drills.results.DrillRecord;
import io.ticketing.app.drills.results.DrillResults;
import io.ticketing.protocol.WireVersion;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DrillCommandTest {
    /**
     * Guards against starving virtual threads. The workers of a drill, like exports, never run if reading the output of
     * three nodes blocks both carrier threads.
     */
    @Test
    @Tag("clusters")
    void aDrillThatKillsANodeFinishesOnTwoCoresAndIsSavedForTheConsole(@TempDir Path folder) throws Exception {
        int port = FreePorts.planOn(WireVersion.V0_4, folder).client(0).port();

        String output = new Shell(folder)
                .run(
                        "ticketing --version; JAVA_TOOL_OPTIONS='-XX:ActiveProcessorCount=2 -Djdk.virtualThreadScheduler.maxPoolSize=2'"
                                + " ticketing drill --workers 2 --seconds 3 --port " + port + "; echo exit $?");

        assertThat(output).endsWith("exit 0\n");
        DrillResults listed = new DrillResults();
        listed.keepBeside(folder.resolve("home/ticketing/settings.json"));
        assertThat(listed.all()).singleElement().satisfies(kept -> {
            assertThat(output).startsWith("ticketing " + kept.release() + "\n");
            assertThat(kept.setup()).isEqualTo(new DrillRecord.Setup("ticketing drill", 3, 2, 8, 0));
            assertThat(kept.result().grantsPerTenth()).anyMatch(grants -> grants > 0);
            assertThat(output)
                    .contains(DrillReportFormatter.TERMINAL.millis(kept.result().outageMillis()));
        });
    }
}
