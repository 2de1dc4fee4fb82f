package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.MonitorOrders;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.analysis.alarms.SavedThresholds;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.platform.log.LogSetup;
import io.ticketing.app.operations.platform.process.OwnProgram;
import io.ticketing.app.operations.settings.AlarmSettings;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.ClientToken;
import io.ticketing.tls.ClientTls;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * The monitor that a server runs itself. It only writes the journal, and knows nothing but its {@link MonitorOrders}. What it
 * prints goes into the server's log. This class is not thread-safe.
 */
final class BuiltInMonitor {
    /** No failover takes this many rounds of a second. Rounds are counted, so that a lack of processor time is not. */
    private static final int MAX_ROUNDS_WITHOUT_LEADER = 10;

    /** A restart or a failover causes faults too, which pass sooner. */
    private static final int ROUNDS_TO_LOG = 30;

    private final MonitorOrders orders;
    private final Printer log;
    private final Map<Fault, Integer> faultyRounds = new EnumMap<>(Fault.class);
    private final BuiltInNames names;

    private BuiltInMonitor(MonitorOrders orders, Printer log) {
        this.orders = orders;
        this.log = log;
        names = new BuiltInNames(orders.names(), log::line);
    }

    /** Works until the server has gone, or until another node's monitor or a later one would do better. */
    static ExitCode run(Printer log) throws InterruptedException {
        OwnProgram.yieldOnWindows();
        DataInputStream input = new DataInputStream(System.in);
        AtomicReference<MonitorOrders> latest = new AtomicReference<>(awaitOrders(input));
        Thread.ofPlatform().daemon().name("ticketing-stdin").start(() -> {
            while (true) {
                latest.set(awaitOrders(input));
            }
        });
        LogSetup.start();
        NodeTrust.install(() -> Objects.requireNonNull(latest.get()).certificates());
        return new BuiltInMonitor(Objects.requireNonNull(latest.get()), log).watch();
    }

    private static MonitorOrders awaitOrders(DataInputStream input) {
        try {
            return MonitorOrders.read(input);
        } catch (IOException serverHasGone) {
            Runtime.getRuntime().halt(ExitCode.OK.number());
            throw new UncheckedIOException(serverHasGone);
        }
    }

    private ExitCode watch() throws InterruptedException {
        Printer nowhere = new Printer(new PrintWriter(Writer.nullWriter()), false);

        try (Monitor monitor = new Monitor(setup(), _ -> "", new FindingLog(nowhere), nowhere)) {
            for (int withoutLeader = 0; withoutLeader < MAX_ROUNDS_WITHOUT_LEADER; ) {
                monitor.follow();
                Optional<Problem> shortage = memoryShortage(monitor.nodes());
                if (shortage.isPresent()) {
                    log.line(shortage.get().toString());
                    return ExitCode.BROKEN;
                }
                if (names.follow(monitor.journal())) {
                    monitor.restartWith(setup());
                    continue;
                }
                // What only this monitor cannot reach is no trouble of the service, and must not get into its journal.
                withoutLeader = missesLeader(monitor.nodes()) ? withoutLeader + 1 : 0;
                if (withoutLeader == 0) {
                    logLasting(monitor.report().faults());
                }
            }
            return MonitorOrders.MISSES_LEADER;
        }
    }

    private Monitor.Setup setup() {
        ClientTls tls = orders.certificates().isEmpty() ? new ClientTls.Off() : new ClientTls.SystemRoots();
        Target target = new Target("", orders.nodes(), new Tokens(ClientToken.NONE, orders.observerToken()), tls);
        return new Monitor.Setup(
                orders.identity(),
                target,
                Optional::empty,
                () -> Optional.of(orders.token().text()),
                SavedThresholds.of(target, AlarmSettings.DEFAULT),
                names.file(),
                names.inherited(),
                Optional::empty);
    }

    /** A server that refuses observers to protect its heap is not unreachable, and should not be asked again every few seconds. */
    private static Optional<Problem> memoryShortage(Nodes nodes) {
        return nodes.all().stream()
                .flatMap(node -> node.link() instanceof Link.Lost lost ? Stream.of(lost.reason()) : Stream.empty())
                .filter(reason -> reason.code().equals("observer.memory"))
                .findFirst();
    }

    /** Returns whether the nodes follow a leader whose observer port does not let this monitor in. */
    private static boolean missesLeader(Nodes nodes) {
        return nodes.link() instanceof Link.NoLeader none
                && nodes.all().stream()
                        .filter(node -> node.name().equals(none.claimed()))
                        .map(NodeState::link)
                        .anyMatch(link ->
                                link instanceof Link.Lost || (link instanceof Link.Connecting && !link.isReading()));
    }

    private void logLasting(Map<Fault, String> faults) {
        faultyRounds.keySet().retainAll(faults.keySet());
        faults.forEach((fault, why) -> {
            // The table of names logs its own faults.
            if (faultyRounds.merge(fault, 1, Integer::sum) == ROUNDS_TO_LOG && fault != Fault.NAMES) {
                log.line(why);
            }
        });
    }
}
