package io.ticketing.app.learn.lessons.run;

import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.simulation.Fence;
import io.ticketing.app.learn.simulation.RequestNumbers;
import io.ticketing.app.learn.simulation.SentRequest;
import io.ticketing.app.learn.simulation.StepEffect;
import io.ticketing.app.learn.simulation.StepOutcome;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scenario on a real server in real time, with one connection for each of the scenario's clients. It uses only
 * keys under its own prefix. It compares only the replies, because clients cannot see which rule of the specification
 * applied, and it skips the steps that check the state. Closing it releases the locks that it still holds. This
 * class is not thread-safe.
 */
public final class ServerRun implements AutoCloseable {
    private static final long SETTLE_MILLIS = 250;
    private static final long REPLY_MILLIS = 5_000;
    private static final long POLL_MILLIS = 20;

    /** The outcome of a request: a reply, or the reason why there is none. */
    private record Answer(SentRequest asked, @Nullable StepEffect effect, Optional<Problem> problem) {}

    private record HeldKeys(String actor, KeySet keys, long token) {}

    private final Scenario scenario;
    private final Function<String, TicketingClient> connect;
    private final LongSupplier nanoTime;
    private final long maxNanos;
    private final String prefix;
    private final Map<String, TicketingClient> clients = new HashMap<>();
    private final BlockingQueue<Answer> answerOf = new LinkedBlockingQueue<>();
    private final List<SentRequest> open = new ArrayList<>();
    private final List<HeldKeys> held = new ArrayList<>();
    private final GrantedTokens tokens = new GrantedTokens((_, _) -> true);
    private final RequestNumbers requests = new RequestNumbers();
    private final Map<String, Fence> fences = new HashMap<>();
    private long startNanos;

    /**
     * Prepares a run.
     *
     * @param prefix the prefix that is added to every key
     * @param connect opens a connection for the scenario's client with the given name
     * @param maxSeconds the time limit for all steps together
     */
    public ServerRun(
            Scenario scenario,
            String prefix,
            Function<String, TicketingClient> connect,
            LongSupplier nanoTime,
            long maxSeconds) {
        this.scenario = scenario;
        this.prefix = prefix;
        this.connect = connect;
        this.nanoTime = nanoTime;
        this.maxNanos = TimeUnit.SECONDS.toNanos(maxSeconds);
    }

    /** Runs the scenario and returns the first step that does not meet its expectations, or empty if all do. */
    public Optional<StepReport> firstMismatch() throws InterruptedException {
        connectActors();
        startNanos = nanoTime.getAsLong();
        for (Step step : scenario.steps()) {
            StepReport report = run(step);
            if (report.mismatch().isPresent()) {
                return Optional.of(report);
            }
        }
        return Optional.empty();
    }

    /**
     * Connects all the scenario's clients first, so that a slow handshake uses up neither a step's time nor a lease. A
     * client that is still not connected fails at its first step.
     */
    private void connectActors() throws InterruptedException {
        List<TicketingClient> all =
                scenario.actors().stream().map(this::clientOf).toList();
        long giveUpNanos = nanoTime.getAsLong() + TimeUnit.MILLISECONDS.toNanos(REPLY_MILLIS);
        while (all.stream().anyMatch(ServerRun::isStillTrying) && giveUpNanos - nanoTime.getAsLong() > 0) {
            Thread.sleep(POLL_MILLIS);
        }
    }

    private static boolean isStillTrying(TicketingClient client) {
        ConnectionState state = client.connection();
        return state instanceof ConnectionState.Connecting || state instanceof ConnectionState.Waiting;
    }

    private boolean isOverdue() {
        return nanoTime.getAsLong() - startNanos > maxNanos;
    }

    private StepReport run(Step step) throws InterruptedException {
        Optional<Problem> problem = isOverdue() ? Optional.of(AppProblem.of("scenario.time")) : act(step);
        List<Answer> arrived = problem.isPresent()
                ? List.of()
                : collect(ExpectationCheck.repliesOf(step.expected()).size());
        List<StepEffect> happened =
                arrived.stream().map(Answer::effect).filter(Objects::nonNull).toList();
        Optional<Problem> mismatch =
                problem.or(() -> firstProblem(arrived)).or(() -> ExpectationCheck.replies(step.expected(), happened));
        return new StepReport(
                step, nanoTime.getAsLong() - startNanos, null, happened, List.of(), List.of(), List.of(), mismatch);
    }

    private static Optional<Problem> firstProblem(List<Answer> arrived) {
        return arrived.stream().map(Answer::problem).flatMap(Optional::stream).findFirst();
    }

    private Optional<Problem> act(Step step) throws InterruptedException {
        switch (step) {
            case Step.Acquire acquire -> acquire(acquire);
            case Step.Release release -> {
                return release(release);
            }
            case Step.Pass pass -> Thread.sleep(pass.millis());
            case Step.Await await -> {
                return await(await.actor());
            }
            case Step.Disconnect disconnect -> disconnect(disconnect.actor());
            case Step.ResourceRequest request -> {
                return access(request);
            }
            // A paused client simply sends nothing.
            case Step.Assertion _, Step.Pause _, Step.Resume _ -> {}
            case Step.Deliver _, Step.Drop _, Step.ChangeNode _ ->
                throw new IllegalStateException("RealServerCheck must refuse this step: " + step);
        }
        return Optional.empty();
    }

    /** Checks the server's token at a simulated resource. Values do not depend on the server, so none are kept. */
    private Optional<Problem> access(Step.ResourceRequest step) {
        OptionalLong token = tokens.tokenFor(step);
        if (token.isEmpty()) {
            return Optional.of(GrantedTokens.NONE_YET);
        }
        Fence fence = fences.computeIfAbsent(step.resource(), _ -> new Fence());
        return ExpectationCheck.access(step, Optional.of(fence.admit(token.getAsLong(), step.fencing())));
    }

    private TicketingClient clientOf(String actor) {
        return clients.computeIfAbsent(actor, connect);
    }

    private KeySet withPrefix(KeySet keys) {
        return KeySet.sorted(
                keys.keys().stream().map(key -> Key.of(prefix + key.text())).toList());
    }

    private void acquire(Step.Acquire step) {
        SentRequest.Acquire asked = requests.acquire(step.actor(), step.content(), scenario.ownerOf(step));
        tokens.expect(asked, step.as());
        open.add(asked);
        var _ = clientOf(step.actor())
                .acquire(new AcquireRequest(
                        withPrefix(step.keys()), step.waitSeconds(), step.leaseSeconds(), asked.owner()))
                .thenAccept(outcome -> answerOf.add(answerOf(asked, outcome)));
    }

    private static Answer answerOf(SentRequest.Acquire asked, AcquireOutcome outcome) {
        return switch (outcome) {
            case AcquireOutcome.Granted granted -> reply(asked, StepOutcome.GRANTED, granted.fencingToken());
            case AcquireOutcome.TimedOut _ -> reply(asked, StepOutcome.TIMED_OUT, 0);
            case AcquireOutcome.Busy _ -> reply(asked, StepOutcome.BUSY, 0);
            case AcquireOutcome.Moved moved -> noReply(asked, AppProblem.of("scenario.leader", moved.leader()));
            case AcquireOutcome.Refused refused ->
                noReply(asked, refused.refusal().problem());
            case AcquireOutcome.Unknown unknown -> noReply(asked, unknown.problem());
        };
    }

    private Optional<Problem> release(Step.Release step) {
        OptionalLong token = tokens.tokenFor(step);
        if (token.isEmpty()) {
            return Optional.of(GrantedTokens.NONE_YET);
        }
        SentRequest.Release asked = requests.release(step.actor(), step.keys(), token.getAsLong());
        open.add(asked);
        var _ = clientOf(step.actor())
                .release(new ReleaseRequest(withPrefix(step.keys()), asked.fencingToken()))
                .thenAccept(outcome -> answerOf.add(answerOf(asked, outcome)));
        return Optional.empty();
    }

    private static Answer answerOf(SentRequest.Release asked, ReleaseOutcome outcome) {
        return switch (outcome) {
            case ReleaseOutcome.Released _ -> reply(asked, StepOutcome.RELEASED, asked.fencingToken());
            case ReleaseOutcome.NotCurrent _, ReleaseOutcome.OtherKeySet _ ->
                reply(asked, StepOutcome.NOT_CURRENT, asked.fencingToken());
            case ReleaseOutcome.Moved moved -> noReply(asked, AppProblem.of("scenario.leader", moved.leader()));
            case ReleaseOutcome.Refused refused ->
                noReply(asked, refused.refusal().problem());
            case ReleaseOutcome.Unknown unknown -> noReply(asked, unknown.problem());
        };
    }

    private static Answer reply(SentRequest asked, StepOutcome outcome, long token) {
        long owner = asked instanceof SentRequest.Acquire acquire ? acquire.owner() : 0;
        return new Answer(
                asked,
                new StepEffect(null, outcome, asked.actor(), asked, asked.keys(), owner, token),
                Optional.empty());
    }

    private static Answer noReply(SentRequest asked, Problem why) {
        return new Answer(asked, null, Optional.of(AppProblem.of("scenario.noreply", asked.actor(), why)));
    }

    private Optional<Problem> await(String actor) throws InterruptedException {
        while (isOpen(actor)) {
            if (isOverdue()) {
                return Optional.of(AppProblem.of("scenario.time.waiting", actor));
            }
            Thread.sleep(POLL_MILLIS);
        }
        return Optional.empty();
    }

    private boolean isOpen(String actor) {
        List<SentRequest> answered = answerOf.stream().map(Answer::asked).toList();
        return open.stream().anyMatch(asked -> asked.actor().equals(actor) && !answered.contains(asked));
    }

    /** Closes the named client and discards its open requests, without reporting their outcomes. */
    private void disconnect(String actor) {
        TicketingClient client = clients.remove(actor);
        if (client != null) {
            List<SentRequest> dropped =
                    open.stream().filter(asked -> asked.actor().equals(actor)).toList();
            client.close();
            open.removeAll(dropped);
            answerOf.removeIf(one -> dropped.contains(one.asked()));
        }
        requests.forget(actor);
    }

    /** Waits for the expected number of replies, and then a moment longer to catch unexpected ones. */
    private List<Answer> collect(int expected) throws InterruptedException {
        List<Answer> arrived = new ArrayList<>();
        while (arrived.size() < expected) {
            Answer next = answerOf.poll(REPLY_MILLIS, TimeUnit.MILLISECONDS);
            if (next == null) {
                break;
            }
            arrived.add(next);
        }
        Thread.sleep(SETTLE_MILLIS);
        answerOf.drainTo(arrived);
        List<Answer> wanted =
                arrived.stream().filter(one -> open.remove(one.asked())).collect(Collectors.toList());
        wanted.forEach(this::trackHeldLocks);
        return wanted;
    }

    private void trackHeldLocks(Answer one) {
        StepEffect effect = one.effect();
        if (effect != null && effect.outcome() == StepOutcome.GRANTED) {
            held.add(new HeldKeys(effect.actor(), effect.keys(), effect.fencingToken()));
            tokens.grant(effect);
        } else if (effect != null && effect.outcome() == StepOutcome.RELEASED) {
            held.removeIf(lock -> lock.token() == effect.fencingToken());
        }
    }

    /** Releases every lock that is still held, including those that waiters get as a result. */
    @Override
    public void close() {
        try (TicketingClient cleaner = connect.apply("cleaner")) {
            // Disconnecting the waiters first would not be enough: the server may process the release before it notices
            // the disconnect, and grant the key to a waiter.
            do {
                releaseHeldLocks(cleaner);
            } while (!open.isEmpty() && !collect(1).isEmpty());
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        } finally {
            clients.values().forEach(TicketingClient::close);
        }
    }

    private void releaseHeldLocks(TicketingClient cleaner) {
        for (HeldKeys lock : held) {
            cleaner.release(new ReleaseRequest(withPrefix(lock.keys()), lock.token()))
                    .join();
        }
        held.clear();
    }
}
