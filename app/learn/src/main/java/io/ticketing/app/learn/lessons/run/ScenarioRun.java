package io.ticketing.app.learn.lessons.run;

import io.ticketing.app.learn.lessons.MessageChoice;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.simulation.History;
import io.ticketing.app.learn.simulation.LockService;
import io.ticketing.app.learn.simulation.SentRequest;
import io.ticketing.app.learn.simulation.StepEffect;
import io.ticketing.app.learn.simulation.StepOutcome;
import io.ticketing.app.learn.simulation.Verdict;
import io.ticketing.app.learn.simulation.VirtualServer;
import io.ticketing.app.learn.simulation.World;
import io.ticketing.app.learn.simulation.cluster.VirtualCluster;
import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.Message;
import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.app.learn.simulation.scene.SceneState;
import io.ticketing.app.operations.action.ActorTokens;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.yaml.YamlFields;
import io.ticketing.problem.Problem;
import io.ticketing.server.single.InMemoryLockLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scenario step by step in its own {@link World}. Time is virtual, so steps never wait and every run is identical.
 * This class is not thread-safe.
 */
public final class ScenarioRun {
    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(Scenario.MAX_SECONDS);

    private final Scenario scenario;
    private final World world;
    private final GrantedTokens tokens;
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
        this.world = new World(scenario.cast(), listener -> serviceOf(scenario, cluster, sweepNanos, listener));
        this.tokens = new GrantedTokens(world::hasReceived);
        this.remainingSteps = new ArrayDeque<>(scenario.steps());
    }

    private static LockService serviceOf(
            Scenario scenario, boolean cluster, long sweepNanos, LockService.Listener listener) {
        return scenario.nodes() > 1
                ? new VirtualCluster(scenario.limits(), listener)
                : new VirtualServer(scenario.limits(), cluster, sweepNanos, listener);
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
        return world.nowNanos();
    }

    /** Returns the scene after the steps that have run. */
    public SceneState scene() {
        return world.scene();
    }

    /** Runs the next step. */
    public StepReport next() {
        Step step = remainingSteps.removeFirst();
        List<ScenarioKey> before = world.lockTable();
        StepResult result = act(step);
        History history = world.drain();
        Optional<Verdict> verdict = history.verdicts().stream().findFirst();
        Optional<Problem> mismatch = result.problem()
                .or(() -> recordGrants(history.effects()))
                .or(() -> compare(step, history.effects(), verdict));
        return new StepReport(
                step,
                world.nowNanos(),
                result.asked(),
                history.effects(),
                before,
                world.lockTable(),
                history.transitions(),
                mismatch);
    }

    private Optional<Problem> compare(Step step, List<StepEffect> effects, Optional<Verdict> verdict) {
        return scenario.isOpen()
                ? Optional.empty()
                : ExpectationCheck.ordered(step.expected(), effects).or(() -> ExpectationCheck.access(step, verdict));
    }

    /** The request that a step sent to the lock service, or why the step failed. */
    private record StepResult(@Nullable SentRequest asked, Optional<Problem> problem) {
        static final StepResult DONE = new StepResult(null, Optional.empty());

        static StepResult after(Runnable action) {
            action.run();
            return DONE;
        }

        static StepResult sent(SentRequest asked) {
            return new StepResult(asked, Optional.empty());
        }

        static StepResult failed(Problem problem) {
            return new StepResult(null, Optional.of(problem));
        }
    }

    private StepResult act(Step step) {
        if (step instanceof Step.Request request) {
            world.resume(request.actor());
        }
        return switch (step) {
            case Step.Acquire acquire -> acquire(acquire);
            case Step.Release release -> withToken(tokenFor(release), token -> release(release, token));
            case Step.Read read -> withToken(tokens.tokenFor(read), token -> read(read, token));
            case Step.Write write -> withToken(tokens.tokenFor(write), token -> write(write, token));
            case Step.Deliver deliver -> withMessage(deliver.message(), id -> world.deliver(id, deliver.reply()));
            case Step.Drop drop -> withMessage(drop.message(), world::drop);
            case Step.Pass pass -> pass(pass);
            case Step.Await await -> await(await.actor());
            case Step.Pause pause -> StepResult.after(() -> world.pause(pause.actor()));
            case Step.Resume resume -> StepResult.after(() -> world.resume(resume.actor()));
            case Step.Disconnect disconnect -> disconnect(disconnect.actor());
            case Step.ChangeNode change -> changeNode(change);
            case Step.Assertion assertion -> new StepResult(null, ExpectationCheck.check(assertion, scene()));
        };
    }

    /** In a script, a release without a token is a mistake. A user who sends one wants to see the server's answer. */
    private OptionalLong tokenFor(Step.Release release) {
        OptionalLong token = tokens.tokenFor(release);
        return scenario.isOpen() ? OptionalLong.of(token.orElse(ActorTokens.MADE_UP)) : token;
    }

    private static StepResult withToken(OptionalLong token, LongFunction<StepResult> action) {
        return token.isPresent() ? action.apply(token.getAsLong()) : StepResult.failed(GrantedTokens.NONE_YET);
    }

    private StepResult withMessage(MessageChoice choice, LongConsumer action) {
        Optional<Message> message = choice.find(scene().delayed());
        if (message.isEmpty()) {
            return StepResult.failed(AppProblem.of("scenario.message"));
        }
        action.accept(message.get().id());
        return StepResult.DONE;
    }

    private StepResult acquire(Step.Acquire step) {
        SentRequest asked = world.acquire(step.actor(), step.content(), scenario.ownerOf(step), step.sending());
        tokens.expect(asked, step.as());
        return StepResult.sent(asked);
    }

    private StepResult release(Step.Release step, long token) {
        return StepResult.sent(world.release(step.actor(), new Content.Release(step.keys(), token), step.sending()));
    }

    private StepResult read(Step.Read step, long token) {
        world.read(step.actor(), step.resource(), token, step.route());
        return StepResult.DONE;
    }

    private StepResult write(Step.Write step, long token) {
        if (step.add().isPresent() && !world.hasRead(step.actor(), step.resource())) {
            return StepResult.failed(AppProblem.of("scenario.unread", step.actor(), step.resource()));
        }
        world.setFencing(step.resource(), step.fencing());
        world.write(step.actor(), step.resource(), step.add(), token, step.route());
        return StepResult.DONE;
    }

    private StepResult pass(Step.Pass step) {
        long nanos = TimeUnit.MILLISECONDS.toNanos(step.millis());
        if (world.nowNanos() + nanos > MAX_NANOS) {
            return StepResult.failed(tooLong());
        }
        step.paused().ifPresent(world::pause);
        if (step.lateTimers()) {
            world.passLate(nanos);
        } else {
            world.pass(nanos);
        }
        return StepResult.DONE;
    }

    private StepResult await(String actor) {
        if (!world.owesReply(actor)) {
            return StepResult.failed(AppProblem.of("scenario.await", actor));
        }
        world.await(actor, MAX_NANOS);
        return world.owesReply(actor) ? StepResult.failed(tooLong()) : StepResult.DONE;
    }

    private StepResult disconnect(String actor) {
        world.resume(actor);
        world.disconnect(actor);
        return StepResult.DONE;
    }

    private StepResult changeNode(Step.ChangeNode step) {
        if (!step.action().changes(scene().nodes().get(step.slot()))) {
            return StepResult.failed(
                    AppProblem.of("scenario.node.same", YamlFields.wordOf(step.action()), step.slot()));
        }
        world.apply(step.action(), step.slot());
        return StepResult.DONE;
    }

    private static Problem tooLong() {
        return AppProblem.of("scenario.too.long", Formats.duration(Duration.ofSeconds(Scenario.MAX_SECONDS)));
    }

    private Optional<Problem> recordGrants(List<StepEffect> happened) {
        return happened.stream()
                .filter(effect -> effect.outcome() == StepOutcome.GRANTED)
                .flatMap(grant -> tokens.grant(grant).stream())
                .findFirst();
    }
}
