package io.ticketing.app.operations.action.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which lines of the audit file may stand for a lock that the operator still holds. */
class UnfinishedAcquireTest {
    private static final String NOW = "2026-01-01T12:00:00Z";

    @TempDir
    Path folder;

    private static String acquire(String id, String time, String more) {
        return "{'id':'" + id + "','stage':'OUTCOME','time':'" + time
                + "','operator':'ada','action':'acquire','key':'k','outcome':'granted','tokenAfter':'5'" + more + "}";
    }

    private static String ofConsole(String id, String time) {
        return acquire(id, time, ",'acquire':{'owner':'7','waitSeconds':0,'leaseSeconds':60}");
    }

    private List<String> recalledBy(String operator, String... lines) throws IOException {
        Path file = Files.writeString(
                folder.resolve("audit.jsonl"), String.join("\n", lines).replace('\'', '"'));
        assertThat(new AuditFile(file).read().unreadable()).isZero();
        return new AuditTrail(new AuditFile(file), InstantSource.fixed(Instant.parse(NOW)), operator, "run", _ -> {})
                .unfinishedAcquires().stream()
                        .map(acquire -> acquire.last().id())
                        .toList();
    }

    @Test
    void onlyTheOperatorsOwnAcquiresFromAConsoleAreRecalled() throws IOException {
        String[] lines = {acquire("of a command or an older console", NOW, ""), ofConsole("new", NOW)};

        assertThat(recalledBy("ada", lines)).containsExactly("new");
        assertThat(recalledBy("bob", lines)).isEmpty();
    }

    @Test
    void aReleaseCountsOnlyForAnEarlierGrantOfItsToken() throws IOException {
        String release =
                "{'id':'r','stage':'OUTCOME','action':'release','key':'k','tokenSeen':'5','outcome':'released'}";

        assertThat(recalledBy("ada", ofConsole("a", NOW), release)).isEmpty();
        assertThat(recalledBy("ada", release, ofConsole("a", NOW))).containsExactly("a");
    }

    @Test
    void aLineWithAnAbsurdTimeIsLeftOut() throws IOException {
        assertThat(recalledBy(
                        "ada",
                        ofConsole("a", "9999-01-01T00:00:00Z"),
                        ofConsole("b", "noon"),
                        ofConsole("c", "2025-01-01T00:00:00Z"),
                        ofConsole("d", NOW)))
                .containsExactly("d");
    }

    @Test
    void theLocksOfAConsoleThatIsStillOpenAreLeftToIt() throws IOException {
        String run = AuditRuns.begin();
        String parent = Long.toString(System.currentTimeMillis(), 36) + "-"
                + ProcessHandle.current().parent().orElseThrow().pid();
        String[] lines = {ofConsole(run + "-1", NOW), ofConsole(parent + "-1", NOW)};
        assertThat(recalledBy("ada", lines)).isEmpty();

        AuditRuns.end(run);

        assertThat(recalledBy("ada", lines)).containsExactly(run + "-1");
    }
}
