package io.ticketing.app.learn.puzzles;

import io.ticketing.app.learn.puzzles.Move.Action;
import io.ticketing.app.learn.puzzles.ProgramState.Status;
import io.ticketing.app.learn.puzzles.Puzzle.Fault;
import io.ticketing.app.learn.simulation.Route;
import io.ticketing.app.learn.simulation.World;
import io.ticketing.app.learn.simulation.scene.ClientState;
import io.ticketing.app.learn.simulation.scene.ClientState.Grant;
import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.Message;
import io.ticketing.app.learn.simulation.scene.Party;
import io.ticketing.app.learn.simulation.scene.SceneEvent.Fate;
import io.ticketing.app.learn.simulation.scene.SceneState;
import io.ticketing.protocol.KeySet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Interprets one program as a client of the world. It knows about locks only what the world's replies say. */
final class ProgramRun {
    /** Longer than all leases of both programs together, so that the server never ends a wait. */
    private static final int WAIT_SECONDS = 3_600;

    private final Puzzle puzzle;
    private final List<Instruction> lines;
    private final String client;
    private final World world;
    private SceneState scene;
    private int line;
    private boolean hasGivenUp;
    private boolean awaitsReply;
    private boolean delaysReply;
    private int waitedSeconds;
    private int secondsInNetwork;

    /**
     * Everything about a program that can influence its future. What cannot is left out, so that the search ends.
     *
     * @param leaseClocks what the program's beliefs about its leases depend on; empty if it will not check them
     */
    record Snapshot(
            ProgramState state,
            OptionalLong value,
            Map<KeySet, Long> tokens,
            Optional<Content> delayed,
            boolean delaysReply,
            OptionalInt secondsToTimeout,
            List<Long> leaseClocks) {}

    ProgramRun(Puzzle puzzle, Program program, World world, SceneState start) {
        this.puzzle = puzzle;
        this.lines = program.lines();
        this.client = program.client();
        this.world = world;
        this.scene = start;
    }

    String client() {
        return client;
    }

    ProgramState state() {
        return new ProgramState(line, status(), hasGivenUp);
    }

    Status status() {
        if (line == lines.size()) {
            return Status.FINISHED;
        }
        if (awaitsReply) {
            return waitingStatus();
        }
        if (beliefs().activity() == ClientState.Activity.PAUSED) {
            return Status.PAUSED;
        }
        return line == 0 ? Status.NOT_STARTED : Status.RUNNING;
    }

    private Status waitingStatus() {
        Optional<Message> delayed = delayed();
        if (delayed.isPresent()) {
            return delayed.get().from() instanceof Party.Client ? Status.REQUEST_DELAYED : Status.REPLY_DELAYED;
        }
        if (scene.keys().stream().anyMatch(key -> key.waiters().contains(client))) {
            return Status.QUEUED;
        }
        return secondsToTimeout().isPresent() ? Status.AWAITING_TIMEOUT : Status.STUCK;
    }

    boolean allows(Action action) {
        Status status = status();
        boolean isReady = status == Status.NOT_STARTED || status == Status.RUNNING;
        boolean sends = isReady && !(lines.get(line) instanceof Instruction.CheckLease);
        boolean isDelayed = status == Status.REQUEST_DELAYED || status == Status.REPLY_DELAYED;
        return switch (action) {
            case STEP -> isReady;
            case DELAY_REQUEST -> sends && puzzle.faults().contains(Fault.DELAY);
            case DROP_REQUEST -> sends && puzzle.faults().contains(Fault.DROP);
            case DELIVER -> isDelayed;
            case DELAY_REPLY -> status == Status.REQUEST_DELAYED;
            case DROP_DELAYED -> isDelayed && puzzle.faults().contains(Fault.DROP);
            case PAUSE -> isReady && puzzle.faults().contains(Fault.PAUSE);
            case RESUME -> status == Status.PAUSED;
        };
    }

    void act(Action action) {
        delaysReply = action == Action.DELAY_REPLY;
        switch (action) {
            case STEP -> runLine(Route.DIRECT);
            case DELAY_REQUEST -> runLine(new Route(Fate.DELAYED, Fate.DELIVERED));
            case DROP_REQUEST -> runLine(new Route(Fate.LOST, Fate.DELIVERED));
            case DELIVER -> world.deliver(delayed().orElseThrow().id(), Fate.DELIVERED);
            case DELAY_REPLY -> world.deliver(delayed().orElseThrow().id(), Fate.DELAYED);
            case DROP_DELAYED -> world.drop(delayed().orElseThrow().id());
            case PAUSE -> world.pause(client);
            case RESUME -> world.resume(client);
        }
    }

    private void runLine(Route route) {
        awaitsReply = true;
        switch (lines.get(line)) {
            case Instruction.Acquire(KeySet keys, int lease, OptionalInt _) ->
                world.acquire(client, new Content.Acquire(keys, WAIT_SECONDS, lease), route);
            case Instruction.Release(KeySet keys) ->
                world.release(
                        client,
                        new Content.Release(keys, grantOf(keys).orElseThrow().token()),
                        route);
            case Instruction.Read(String resource) -> world.read(client, resource, tokenFor(resource), route);
            case Instruction.Write(String resource, long add) ->
                world.write(client, resource, OptionalLong.of(add), tokenFor(resource), route);
            case Instruction.CheckLease(int margin) -> {
                hasGivenUp = !hasLeaseLeft(margin);
                advance();
            }
        }
    }

    private boolean hasLeaseLeft(int seconds) {
        List<Grant> grants = beliefs().grants();
        return !grants.isEmpty()
                && grants.stream().allMatch(grant -> grant.leaseLeftNanos() >= TimeUnit.SECONDS.toNanos(seconds));
    }

    private long tokenFor(String resource) {
        List<Grant> grants = beliefs().grants();
        return puzzle.isFenced(resource) && !grants.isEmpty() ? grants.getLast().token() : 0;
    }

    /** Takes note of a change in the world, and finishes the current line if its reply has arrived. */
    void observe(SceneState now) {
        scene = now;
        Optional<Content> reply = beliefs().lastReply();
        if (awaitsReply && reply.isPresent()) {
            hasGivenUp |= reply.get() instanceof Content.Rejected;
            advance();
        }
    }

    private void advance() {
        awaitsReply = false;
        waitedSeconds = 0;
        secondsInNetwork = 0;
        do {
            line++;
        } while (line < lines.size() && skips(lines.get(line)));
    }

    private boolean skips(Instruction instruction) {
        return instruction instanceof Instruction.Release(KeySet keys)
                ? grantOf(keys).isEmpty()
                : hasGivenUp;
    }

    /** Counts time that is about to pass. */
    void elapse(int seconds) {
        if (awaitsReply && lines.get(line) instanceof Instruction.Acquire acquire) {
            waitedSeconds += seconds;
            if (delayed().isPresent()) {
                secondsInNetwork = Math.min(secondsInNetwork + seconds, acquire.leaseSeconds());
            }
        }
    }

    OptionalInt secondsToTimeout() {
        return awaitsReply
                        && lines.get(line) instanceof Instruction.Acquire(KeySet _, int _, OptionalInt timeout)
                        && timeout.isPresent()
                ? OptionalInt.of(timeout.getAsInt() - waitedSeconds)
                : OptionalInt.empty();
    }

    /** Abandons the acquire by closing its connection, so that no late reply can arrive, and carries on. */
    void timeOut() {
        world.disconnect(client);
        advance();
    }

    Snapshot snapshot() {
        ClientState beliefs = beliefs();
        return new Snapshot(
                state(),
                beliefs.value(),
                beliefs.grants().stream().collect(Collectors.toMap(Grant::keys, Grant::token)),
                delayed().map(Message::content),
                delaysReply && status() == Status.QUEUED,
                secondsToTimeout(),
                leaseClocks());
    }

    private List<Long> leaseClocks() {
        if (lines.stream().skip(line).noneMatch(Instruction.CheckLease.class::isInstance)) {
            return List.of();
        }
        // The time that an acquire and its reply spend in the network counts against the lease when the grant arrives.
        return Stream.concat(
                        Stream.of((long) secondsInNetwork),
                        beliefs().grants().stream().map(Grant::leaseLeftNanos))
                .toList();
    }

    private Optional<Grant> grantOf(KeySet keys) {
        return beliefs().grants().stream()
                .filter(grant -> grant.keys().equals(keys))
                .findFirst();
    }

    private ClientState beliefs() {
        return scene.clients().stream()
                .filter(state -> state.name().equals(client))
                .findFirst()
                .orElseThrow();
    }

    private Optional<Message> delayed() {
        Party self = new Party.Client(client);
        return scene.delayed().stream()
                .filter(message -> message.from().equals(self) || message.to().equals(self))
                .findFirst();
    }
}
