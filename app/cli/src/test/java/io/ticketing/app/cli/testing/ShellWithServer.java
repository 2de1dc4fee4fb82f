package io.ticketing.app.cli.testing;

import io.ticketing.app.operations.testing.Servers;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.TicketingServer;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The base class of tests that run shell commands against a server in this process. */
public abstract class ShellWithServer {
    @AutoClose
    private final TicketingServer server = Servers.start();

    public final HostPort address = server.addresses().getFirst().address();

    /** The flags that name the server, to append to a command. */
    public final String serverFlags =
            " -s " + address + " -o " + server.observerAddress().orElseThrow();

    public Shell shell;

    @BeforeEach
    void openShell(@TempDir Path directory) throws IOException {
        shell = new Shell(directory);
    }
}
