package io.ticketing.app.system.manual;

import io.ticketing.app.cli.testing.Shell;
import io.ticketing.protocol.HostPort;
import io.ticketing.testing.ChildJvm;
import io.ticketing.testing.FaultyProxy;
import io.ticketing.testing.SocksServer;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Stands in for the SSH hosts, Kubernetes clusters and proxies of the examples, so that no example leaves this machine. */
final class ExampleTunnels implements AutoCloseable {
    private final SocksServer proxy;

    /** Puts an {@code ssh} and a {@code kubectl} on the shell's path that lead to these addresses on loopback. */
    ExampleTunnels(Shell shell, List<HostPort> reachable) throws IOException {
        Map<HostPort, HostPort> table = new HashMap<>();
        reachable.forEach(address -> table.put(address, address));
        proxy = new SocksServer(table);
        String forward = "exec " + ChildJvm.of(ExampleTunnels.class).shellCommand() + " ";
        shell.program(
                "ssh",
                "[ \"$2\" = -D ] || exit 0; " + forward + "${3#*:} "
                        + proxy.address().port());
        shell.program("kubectl", "for ports; do :; done; " + forward + "${ports%:*} ${ports#*:}");
    }

    HostPort proxy() {
        return proxy.address();
    }

    /** Forwards the first port on loopback to the second, until the process is ended. */
    public static void main(String[] ports) throws IOException, InterruptedException {
        HostPort far = new HostPort("127.0.0.1", Integer.parseInt(ports[1]));
        try (FaultyProxy _ = FaultyProxy.onPort(Integer.parseInt(ports[0]), List.of(far))) {
            Thread.currentThread().join();
        }
    }

    @Override
    public void close() throws IOException {
        proxy.close();
    }
}
