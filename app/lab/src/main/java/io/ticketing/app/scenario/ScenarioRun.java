package io.ticketing.app.scenario;

import io.ticketing.app.scene.ScenarioKey;
import io.ticketing.app.words.AppProblem;
import io.ticketing.app.world.SentRequest;
import io.ticketing.app.world.StepEffect;
import io.ticketing.app.world.StepOutcome;
import io.ticketing.problem.Problem;
import io.ticketing.server.single.InMemoryLockLoop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scenario step by step on its own lock table. Time is virtual, so steps never wait and every run is identical.
 * This class is not thread-safe.
 */
public final class ScenarioRun {
    private final Scenario scenario;
    private final VirtualServer server;
    private final GrantedTokens tokens = new GrantedTokens();
    private final RequestNumbers requests = new RequestNumbers();
    private final ProtectedResources resources = new ProtectedResources();
    private final Deque<Step> remainingSteps;

    public ScenarioRun(Scenario scenario) {
        this(scenario, scenario.cluster(), InMemoryLockLoop.SWEEP_EVERY_NANOS);
    }

    /**
     * Creates a run that simulates a cluster, or a single server whose first periodic sweep for expired keys comes
     * after {@code sweepNanos}.
     */
    ScenarioRun(Scenario scenario, boolean cluster, long sweepNanos) {
        this.scenario = scenario;
        this.server = new VirtualServer(scenario.limits(), cluster, sweepNanos);
        this.remainingSteps = new ArrayDeque<>(scenario.steps());
    }

    /** Runs the scenario and returns the first step that does not meet its expectations, or empty if all do. */
    public static Optional<StepReport> firstMismatch(Scenario scenario) {
        ScenarioRun run = new ScenarioRun(scenario);
        while (!run.isOver()) {
            StepReport report = run.next();
            if (report.mismatch().isPresent()) {
                return Optional.of(report);
            }
        }
        return Optional.empty();
    }

    /** Runs the whole scenario and returns a report for each step. */
    public static List<StepReport> reportsOf(Scenario scenario) {
        ScenarioRun run = new ScenarioRun(scenario);
        List<StepReport> reports = new ArrayList<>();
        while (!run.isOver()) {
            reports.add(run.next());
        }
        return reports;
    }

    /** Appends a step. */
    public void add(Step step) {
        remainingSteps.addLast(step);
    }

    /** Returns whether all steps have run. */
    public boolean isOver() {
        return remainingSteps.isEmpty();
    }

    /** Returns the step that {@link #next} will run. The run must not be over. */
    public Step upcoming() {
        return remainingSteps.getFirst();
    }

    /** Returns the virtual time since the start. */
    public long nowNanos() {
        return server.nowNanos();
    }

    /** Runs the next step. */
    public StepReport next() {
        Step step = remainingSteps.removeFirst();
        List<ScenarioKey> before = server.keyStates();
        StepResult did = act(step);
        List<StepEffect> happened = server.drain();
        Optional<Problem> mismatch =
                did.problem().or(() -> recordGrants(happened)).or(() -> compare(step, happened));
        return new StepReport(
                step, server.nowNanos(), did.asked(), did.written(), happened, before, server.keyStates(), mismatch);
    }

    private Optional<Problem> compare(Step step, List<StepEffect> happened) {
        return scenario.isOpen() ? Optional.empty() : ExpectationCheck.ordered(step.expected(), happened);
    }

    /**
     * The request or write that a step made, and any error found before the step's outcomes are compared with the
     * expected ones.
     */
    private record StepResult(@Nullable SentRequest asked, @Nullable WriteResult written, Optional<Problem> problem) {
        static final StepResult WELL = new StepResult(null, null, Optional.empty());

        static StepResult sent(SentRequest asked) {
            return new StepResult(asked, null, Optional.empty());
        }

        static StepResult problem(Optional<Problem> problem) {
            return new StepResult(null, null, problem);
        }
    }

    private StepResult act(Step step) {
        return switch (step) {
            case Step.Acquire acquire -> acquire(acquire);
            case Step.Release release -> release(release);
            case Step.Pass pass -> pass(pass);
            case Step.Await await -> await(await);
            case Step.Disconnect disconnect -> {
                server.disconnect(disconnect.actor());
                requests.forget(disconnect.actor());
                yield StepResult.WELL;
            }
            case Step.Write write -> write(write);
            case Step.Check check -> StepResult.problem(ExpectationCheck.check(check, server.keyState(check.key())));
        };
    }

    private StepResult acquire(Step.Acquire step) {
        SentRequest.Acquire asked = requests.acquire(step, scenario.ownerOf(step.actor()));
        tokens.expect(asked, step.as());
        server.send(asked);
        return StepResult.sent(asked);
    }

    private StepResult release(Step.Release step) {
        OptionalLong token = tokens.tokenFor(step);
        if (token.isEmpty()) {
            return StepResult.problem(Optional.of(GrantedTokens.NONE_YET));
        }
        SentRequest.Release asked = requests.release(step, token.getAsLong());
        server.send(asked);
        return StepResult.sent(asked);
    }

    private StepResult write(Step.Write step) {
        return resources
                .write(step, tokens)
                .map(written ->
                        new StepResult(null, written, scenario.isOpen() ? Optional.empty() : written.mismatch()))
                .orElse(StepResult.problem(Optional.of(GrantedTokens.NONE_YET)));
    }

    private StepResult pass(Step.Pass step) {
        long nanos = TimeUnit.MILLISECONDS.toNanos(step.millis());
        if (server.nowNanos() + nanos > TimeUnit.SECONDS.toNanos(Scenario.MAX_SECONDS)) {
            return StepResult.problem(Optional.of(tooLong()));
        }
        if (step.lateTimers()) {
            server.passLate(nanos);
        } else {
            server.pass(nanos);
        }
        return StepResult.WELL;
    }

    private StepResult await(Step.Await step) {
        if (!server.awaitsReply(step.actor())) {
            return StepResult.problem(Optional.of(AppProblem.of("scenario.await", step.actor())));
        }
        while (server.awaitsReply(step.actor())) {
            if (server.nowNanos() > TimeUnit.SECONDS.toNanos(Scenario.MAX_SECONDS)) {
                return StepResult.problem(Optional.of(tooLong()));
            }
            server.doNextDue();
        }
        return StepResult.WELL;
    }

    private static Problem tooLong() {
        return AppProblem.of("scenario.long", Scenario.MAX_SECONDS);
    }

    private Optional<Problem> recordGrants(List<StepEffect> happened) {
        return happened.stream()
                .filter(effect -> effect.outcome() == StepOutcome.GRANTED)
                .flatMap(grant -> tokens.grant(grant).stream())
                .findFirst();
    }
}
