package io.ticketing.app.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.server.TicketingServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the exit codes against a real server. {@code FreeWatchesTest} has the rule. */
class WaitCommandTest {
    @AutoClose
    private final TicketingServer server = Servers.start();

    private RunningCommand run(String line) {
        String address = server.addresses().getFirst().address().toString();
        String observer = line.startsWith("wait")
                ? " --observer " + server.observerAddress().orElseThrow()
                : "";
        return new RunningCommand((line + " -s " + address + observer).split(" ", -1));
    }

    @Test
    void onlyWhatWasSeenAndIsFreeLetsAScriptGoOn() {
        String token =
                run("acquire order:1 --lease 600").assertExitCode(0).out().strip();
        // The commands run side by side, because each takes seconds.
        RunningCommand host = run("wait --client 127.0.0.1");
        RunningCommand late = run("wait order:* --timeout 3");
        RunningCommand mapped = run("wait --client ::ffff:7f00:1 --allow-unseen --timeout 3");
        RunningCommand calm = run("wait --prefix order: --contended");
        RunningCommand typo = run("wait ordr:1");
        RunningCommand unnamed = run("wait --client customs --allow-unseen");
        RunningCommand idle = run("wait ordr:1 --allow-unseen");

        assertThat(late.assertExitCode(3).err()).contains("Not free after 3", "order:1");
        mapped.assertExitCode(3);
        assertThat(host.out()).isEmpty();
        calm.assertExitCode(0);
        run("release order:1 " + token).assertExitCode(0);

        assertThat(typo.assertExitCode(5).err()).contains("Check the spelling");
        assertThat(unnamed.assertExitCode(5).err()).contains("table of names");
        idle.assertExitCode(0);
        assertThat(host.assertExitCode(0).out()).contains("taken again at once");
    }

    @ParameterizedTest
    @ValueSource(strings = {"wait", "wait --prefix=", "wait --client=", "wait k --timeout 0", "wait --filter /(/"})
    void anEmptyOrInvalidChoiceIsAUsageError(String line) {
        run(line).assertExitCode(2);
    }
}
