package io.ticketing.app.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.protocol.Key;
import io.ticketing.server.TicketingServer;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class JournalCommandTest {
    @AutoClose
    private final TicketingServer server = Servers.start();

    private RunningCommand run(int code, String... command) {
        Stream<String> there = Stream.of(
                "--server=" + server.addresses().getFirst().address(),
                "--observer=" + server.observerAddress().orElseThrow());
        return new RunningCommand(Stream.concat(Stream.of(command), there).toArray(String[]::new)).assertExitCode(code);
    }

    @Test
    void theReasonOfAForceReleaseReachesColleaguesAndTheFormerHolder() {
        String token = run(0, "acquire", "ledger").out().strip();

        assertThat(run(0, "force-release", "ledger", "--yes", "--token", token, "--reason", "worker 3 hung")
                        .err())
                .isEmpty();

        RunningCommand journal = run(0, "journal", "--json");
        assertThat(journal.out()).contains("\"key\":\"ledger\"", "\"reason\":\"worker 3 hung\"");
        assertThat(journal.err()).contains("No monitor has watched");
        assertThat(run(ExitCode.NOT_CURRENT.number(), "release", "ledger", token)
                        .err())
                .contains("You lost ledger at", "Released by force by user", "“worker 3 hung”");
    }

    @Test
    void anEntryFromTheFutureIsListedAndOneFromLongAgoIsPointedOut() {
        server.addToJournal(
                List.of(released("ahead", "2099-01-01T12:00:00Z"), released("behind", "2001-01-02T12:00:00Z")));

        RunningCommand journal = run(0, "journal", "--json");

        assertThat(journal.out()).contains("ahead").doesNotContain("behind");
        assertThat(journal.err()).contains("To list them, use --since 2001-01-0");
        assertThat(run(0, "journal", "--json", "--since", "2001-01-01").out()).contains("ahead", "behind");
    }

    private static JournalEntry released(String key, String date) {
        return JournalEntry.newBuilder()
                .setId(key)
                .setWrittenMillis(Instant.parse(date).toEpochMilli())
                .setRelease(ExplainedRelease.entryOf(Key.of(key), 1, "ann", "").setConfirmed(true))
                .build();
    }

    @Test
    void aWrongSinceIsAUsageError() {
        assertThat(run(2, "journal", "--since", "24").err()).contains("neither a duration nor a time");
        assertThat(run(2, "journal", "--since", "2999-01-01").err()).contains("in the future");
    }
}
