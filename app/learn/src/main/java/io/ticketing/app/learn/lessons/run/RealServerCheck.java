package io.ticketing.app.learn.lessons.run;

import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.simulation.Route;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Checks whether a scenario can run on a real server, using only its client port. */
public final class RealServerCheck {
    private RealServerCheck() {}

    /**
     * Returns why the scenario cannot run there, or empty if it can.
     *
     * @param prefix the prefix that is added to every key on that server
     * @param cluster whether the server is a cluster
     * @param maxSeconds the time limit for the run
     */
    public static Optional<String> problem(Scenario scenario, String prefix, boolean cluster, long maxSeconds) {
        if (scenario.nodes() > 1 && scenario.steps().stream().anyMatch(RealServerCheck::namesNode)) {
            return Optional.of("It controls the nodes of a simulated cluster, which a client cannot do to real nodes.");
        }
        if (scenario.nodes() > 1 && !cluster) {
            return Optional.of("It demonstrates a cluster, and this is a single server.");
        }
        if (scenario.steps().stream().anyMatch(RealServerCheck::controlsNetwork)) {
            return Optional.of("It delays or loses messages, which a client cannot make a real network do.");
        }
        if (scenario.steps().stream().noneMatch(Step.LockRequest.class::isInstance)) {
            return Optional.of("It sends no request to the server.");
        }
        if (scenario.ownLimits()) {
            return Optional.of("It sets limits, which a client cannot change on a real server.");
        }
        if (scenario.steps().stream().anyMatch(step -> step instanceof Step.Pass pass && pass.lateTimers())) {
            return Optional.of("It needs late timers, which a client cannot cause on a real server.");
        }
        if (scenario.steps().stream()
                .flatMap(RealServerCheck::keysSentBy)
                .anyMatch(key -> Key.problemOf(prefix + key.text()).isPresent())) {
            return Optional.of("A key leaves no room for the prefix \"" + prefix + "\" within " + Key.MAX_BYTES
                    + " bytes. Shorten the key.");
        }
        if (secondsOf(scenario) > maxSeconds) {
            return Optional.of("It takes " + Formats.duration(Duration.ofSeconds(secondsOf(scenario)))
                    + ", more than the limit of " + Formats.duration(Duration.ofSeconds(maxSeconds)) + ".");
        }
        return repliesAlways(scenario, cluster)
                ? Optional.empty()
                : Optional.of(
                        cluster
                                ? "It demonstrates a single server, and a cluster replies differently."
                                : "Its replies depend on when the server sweeps expired keys, or on a cluster's"
                                        + " leader.");
    }

    private static Stream<Key> keysSentBy(Step step) {
        return step instanceof Step.LockRequest request ? request.keys().keys().stream() : Stream.empty();
    }

    private static boolean namesNode(Step step) {
        return step instanceof Step.ChangeNode
                || step instanceof Step.CheckNode
                || (step instanceof Step.LockRequest request
                        && request.sending().node().isPresent());
    }

    private static boolean controlsNetwork(Step step) {
        return step instanceof Step.Deliver
                || step instanceof Step.Drop
                || (step instanceof Step.Request request && !request.route().equals(Route.DIRECT));
    }

    private static long secondsOf(Scenario scenario) {
        ScenarioRun run = new ScenarioRun(scenario);
        while (!run.isOver()) {
            run.next();
        }
        return run.nowNanos() / TimeUnit.SECONDS.toNanos(1);
    }

    /**
     * Returns whether the replies are the expected ones for ten different timings of the server's periodic sweep for
     * expired keys, because a run can start at any point between two sweeps of a single server.
     */
    private static boolean repliesAlways(Scenario scenario, boolean cluster) {
        return LongStream.rangeClosed(1, 10)
                .map(half -> TimeUnit.MILLISECONDS.toNanos(half * 500))
                .allMatch(sweep -> repliesAsWritten(new ScenarioRun(scenario, cluster, sweep)));
    }

    private static boolean repliesAsWritten(ScenarioRun run) {
        while (!run.isOver()) {
            StepReport report = run.next();
            if (ExpectationCheck.replies(report.step().expected(), report.effects())
                    .isPresent()) {
                return false;
            }
        }
        return true;
    }
}
