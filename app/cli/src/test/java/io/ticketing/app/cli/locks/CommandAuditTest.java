package io.ticketing.app.cli.locks;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.state.clients.HandOwners;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.server.TicketingServer;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class CommandAuditTest {
    @AutoClose
    private final TicketingServer server = Servers.start();

    @Test
    void aLockByHandLeavesNoOwnerByWhichAConsoleWouldTakeItOver() throws IOException {
        String owner = Long.toUnsignedString(HandOwners.source(new Random(1)).getAsLong());
        String address = server.addresses().getFirst().address().toString();

        new RunningCommand("acquire", "typed-on-a-terminal", "--owner", owner, "--server", address).assertExitCode(0);

        assertThat(Files.readAllLines(SettingsFile.ofCurrentUser().orElseThrow().auditPath()))
                .filteredOn(line -> line.contains("typed-on-a-terminal"))
                .isNotEmpty()
                .noneMatch(line -> line.contains(owner));
    }
}
