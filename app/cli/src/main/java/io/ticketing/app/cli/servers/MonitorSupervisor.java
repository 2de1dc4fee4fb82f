package io.ticketing.app.cli.servers;

import io.ticketing.app.cli.base.MonitorOrders;
import io.ticketing.app.operations.platform.Bugs;
import io.ticketing.app.operations.state.Judges;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.config.SettingValues;
import io.ticketing.server.observer.MonitorSite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the built-in monitor of a server or relay as a child process. It works on a thread of its own, for which nothing waits. */
public final class MonitorSupervisor implements AutoCloseable {
    /** This name makes the lines follow the server's log level. */
    private static final Logger LOG = LoggerFactory.getLogger("io.ticketing.server.monitor");

    private static final long TICK_MILLIS = 500;

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("ticketing-monitor").factory());
    private final MonitorSchedule schedule = new MonitorSchedule(System.nanoTime());
    private final Optional<Path> names;
    private volatile @Nullable MonitorProcess running;
    private boolean isShortOfMemory;

    private MonitorSupervisor(Optional<Path> names) {
        this.names = names;
    }

    /** Keeps a monitor at work from now on, unless the settings turn it off. */
    public static MonitorSupervisor start(SettingValues settings, Supplier<MonitorSite> site) {
        MonitorSupervisor supervisor = new MonitorSupervisor(settings.find(ServerSettings.NAMES));
        if (settings.get(ServerSettings.MONITOR)) {
            supervisor.follow(site);
        }
        return supervisor;
    }

    private void follow(Supplier<MonitorSite> site) {
        Runnable tick = Bugs.surviving("the built-in monitor", () -> tick(site.get(), System.nanoTime()));
        var _ = thread.scheduleWithFixedDelay(tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void tick(MonitorSite site, long nowNanos) {
        MonitorProcess monitor = running;
        if (monitor == null) {
            if (schedule.shouldStart(site.judge(), site.place(), nowNanos) && !launch(site)) {
                schedule.noteEnd(OptionalInt.empty(), nowNanos);
            }
        } else if (monitor.exitCode().isPresent()) {
            running = null;
            schedule.noteEnd(explainExit(monitor.exitCode().getAsInt(), site), nowNanos);
        } else if (schedule.shouldEnd(monitor.identity(), site.judge(), nowNanos)) {
            monitor.kill();
            running = null;
            schedule.noteEnd(OptionalInt.empty(), nowNanos);
            site.judge()
                    .ifPresentOrElse(
                            other -> LOG.info(
                                    "{} writes the journal, so this server has ended its own.", Judges.name(other)),
                            () -> LOG.warn(
                                    "The built-in monitor has long been silent, and is replaced. Check the load of this machine."));
        } else {
            monitor.order(site, names);
        }
    }

    private boolean launch(MonitorSite site) {
        MonitorMemory memory = MonitorMemory.now();
        memory.shortage().filter(_ -> !isShortOfMemory).ifPresent(LOG::warn);
        isShortOfMemory = memory.shortage().isPresent();
        if (isShortOfMemory) {
            return false;
        }
        String node = site.place().equals(MonitorSite.Place.ALONE)
                ? ""
                : NodeState.nameOf(site.place().slot());
        try {
            MonitorProcess monitor = new MonitorProcess(
                    Judges.builtIn(node), memory.heap(), line -> LOG.warn("built-in monitor: {}", line));
            running = monitor;
            if (thread.isShutdown()) {
                monitor.kill();
            }
            LOG.info(
                    "the built-in monitor runs as process {}, with a heap of up to {} MiB",
                    monitor.pid(),
                    memory.heap());
            monitor.order(site, names);
            return true;
        } catch (IOException failed) {
            LOG.warn(
                    "The built-in monitor could not be started, which is tried again. Locks are not affected. {}",
                    failed.getMessage());
            return false;
        }
    }

    /** Logs why the monitor has ended by itself, and returns the leader if it could not reach that one. */
    private OptionalInt explainExit(int code, MonitorSite site) {
        if (code == MonitorOrders.MISSES_LEADER.number()) {
            LOG.info("this node cannot reach the leader's observer port, so it leaves the monitoring to the leader");
            return OptionalInt.of(site.place().leader());
        }
        if (!thread.isShutdown()) {
            LOG.warn(
                    "The built-in monitor has exited with code {}, and is started again after a pause. Locks are not affected.",
                    code);
        }
        return OptionalInt.empty();
    }

    /** Ends the monitor without waiting. Call it before the server stops, which the monitor would take for trouble. */
    @Override
    public void close() {
        thread.shutdown();
        MonitorProcess monitor = running;
        if (monitor != null) {
            monitor.kill();
        }
    }
}
