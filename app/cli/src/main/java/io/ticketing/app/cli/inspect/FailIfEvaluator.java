package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.connection.LinkProblem;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.alarms.Alarm;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.state.ConsoleState;
import java.util.List;
import java.util.Optional;

/** Decides when {@code ticketing watch --fail-if} exits, and with which code. The caller passes in the time. */
final class FailIfEvaluator {
    private static final long UNOBSERVED_TIMEOUT_NANOS = 10_000_000_000L;

    private final Analysis analysis;
    private final AlarmPrinter out;
    private final Printer err;
    private final LinkNotices notices;
    private final boolean watchesNodes;
    private final boolean watchesLocks;
    private final WatchTimer timer;
    private long seenNanos;
    private int started;

    /**
     * Follows the alarms of an analysis that watches these thresholds.
     *
     * @param seconds how long to watch, or 0 to exit at the first alarm
     */
    FailIfEvaluator(
            List<Threshold> thresholds, Analysis analysis, AlarmPrinter out, Printer err, long nowNanos, long seconds) {
        this.analysis = analysis;
        this.out = out;
        this.err = err;
        this.notices = new LinkNotices(err);
        this.watchesNodes = thresholds.contains(new Threshold.NodeDown());
        this.watchesLocks = thresholds.stream().anyMatch(Threshold::needsTheLiveState);
        this.timer = new WatchTimer(seconds, nowNanos);
        this.seenNanos = nowNanos;
        analysis.onAlarm(this::report);
    }

    private void report(Alarm alarm) {
        out.print(alarm);
        started += alarm.isActive() ? 1 : 0;
    }

    /** Evaluates the thresholds once and prints new alarms. Returns the exit code if the command should exit now. */
    Optional<ExitCode> step(ConsoleState state, long nowNanos) {
        analysis.refresh(nowNanos);
        if (analysis.scope().hasStopped()) {
            err.line(
                    "ticketing: An internal error may have hidden an exceeded threshold. Please report it with the log.");
            return Optional.of(ended(ExitCode.BUG));
        }
        seenNanos = isJudged(state) || state.nodes().awaitsLogin() ? nowNanos : seenNanos;
        notices.report(state.nodes());
        if (LinkProblem.isFinal(state.nodes()) || isUnseen(state, nowNanos)) {
            return Optional.of(reportUnobservable(state));
        }
        boolean firstIsEnough = !timer.isLimited() && started > 0;
        // The time does not run out on events that are still on their way, because they may exceed a threshold.
        boolean timeIsOver =
                timer.isOver(state.nodes(), nowNanos) && (!isCatchingUp() || started > 0 || isUnseenForLong(nowNanos));
        return firstIsEnough || timeIsOver || out.isClosed()
                ? Optional.of(exitCodeAtTimeLimit(state))
                : Optional.empty();
    }

    private boolean isJudged(ConsoleState state) {
        return watchesLocks ? analysis.scope().isLive() : state.link().isLive();
    }

    private boolean isCatchingUp() {
        return watchesLocks && analysis.scope().isCatchingUp();
    }

    private boolean isUnseenForLong(long nowNanos) {
        return nowNanos - seenNanos >= WatchTimer.SNAPSHOT_TIMEOUT_NANOS;
    }

    /**
     * Returns whether the server has been unobservable for too long. The result is always false if the threshold
     * {@code node-down} is watched, because an unreachable server then raises an alarm.
     */
    private boolean isUnseen(ConsoleState state, long nowNanos) {
        long unseenNanos = nowNanos - seenNanos;
        return !watchesNodes
                && unseenNanos
                        >= (state.link().isReading() || isCatchingUp()
                                ? WatchTimer.SNAPSHOT_TIMEOUT_NANOS
                                : UNOBSERVED_TIMEOUT_NANOS);
    }

    private ExitCode reportUnobservable(ConsoleState state) {
        err.line("ticketing: The server cannot be observed: "
                + LinkProblem.of(state.nodes())
                        .orElse(isCatchingUp() ? "Its events arrive too late." : "It has not sent its keys yet.")
                + " A threshold may have been exceeded in the meantime.");
        return ended(ExitCode.NO_CONNECTION);
    }

    private ExitCode exitCodeAtTimeLimit(ConsoleState state) {
        boolean judged = isJudged(state) || started > 0;
        return judged ? ended(ExitCode.OK) : reportUnobservable(state);
    }

    private ExitCode ended(ExitCode withoutAlarm) {
        long missed = analysis.alarms().missedEvents();
        if (missed > 0) {
            err.line("ticketing: warning: " + Formats.counted(missed, "event")
                    + " not seen. The thresholds do not count missed events.");
        }
        return started > 0 ? ExitCode.ALARM : withoutAlarm;
    }
}
