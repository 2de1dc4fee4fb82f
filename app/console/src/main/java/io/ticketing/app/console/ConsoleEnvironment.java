package io.ticketing.app.console;

import io.ticketing.app.console.fx.FxBridge;
import io.ticketing.app.drills.demo.DemoSandbox;
import io.ticketing.app.drills.run.DrillRunner;
import io.ticketing.app.drills.run.Drills;
import io.ticketing.app.operations.action.Sandbox;
import io.ticketing.app.operations.connection.Network;
import io.ticketing.app.operations.connection.TcpNetwork;
import io.ticketing.app.operations.connection.tunnel.TunnelPrompts;
import io.ticketing.app.operations.platform.desktop.DesktopNotifier;
import io.ticketing.app.operations.platform.desktop.SystemNotifier;
import io.ticketing.app.operations.settings.names.ReverseDnsCache;
import io.ticketing.app.operations.state.clients.HandOwners;
import io.ticketing.app.operations.support.doctor.PortGuard;
import io.ticketing.app.operations.support.doctor.PortPairing;
import io.ticketing.file.UserFolders;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The parts through which one {@link LiveConsole} reaches the network and the machine. Tests and benchmarks replace
 * them, and keep the rest of the wiring.
 *
 * @param network creates the network, whose tunnels ask their questions with the given prompts
 * @param checkTimeout the timeout of each check in a connection test
 * @param events the directory in which consoles up to 0.6.0 saved events
 * @param documents the directory that is suggested for the files that the user saves
 * @param owners generates the owners of the console's own requests
 */
public record ConsoleEnvironment(
        Function<TunnelPrompts, Network> network,
        PortGuard.Check portCheck,
        Duration checkTimeout,
        Supplier<ReverseDnsCache> hostNames,
        Sandbox sandbox,
        Drills drills,
        DesktopNotifier desktop,
        Path events,
        Path documents,
        LongSupplier owners) {

    static ConsoleEnvironment ofThisMachine(ConsoleSecrets secrets, DemoSandbox sandbox) {
        UserFolders folders = UserFolders.ofThisProcess();
        return new ConsoleEnvironment(
                prompts -> new TcpNetwork(secrets.identity(), prompts),
                (target, endpoint) -> PortPairing.of(target, secrets.identity()).check(endpoint),
                ConnectionDoctor.DEFAULT_TIMEOUT,
                ReverseDnsCache::ofSystem,
                sandbox,
                new DrillRunner(sandbox.lab()),
                new SystemNotifier(FxBridge::later),
                folders.state().orElseThrow().resolve("events"),
                folders.forSaving(),
                HandOwners.source(new SecureRandom()));
    }
}
