package io.ticketing.server.lock;

import io.ticketing.history.Operation;
import io.ticketing.history.Outcome;
import io.ticketing.history.Request;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * Converts a test run of the lock table into a client history, which is the record of calls and replies that the
 * checker reads. Each request is called shortly before it is applied, its reply arrives shortly after, and some replies
 * are lost. Times are multiplied by {@value #SCALE} to leave gaps between them.
 */
public final class ClientHistoryBuilder {
    private static final long SCALE = 10;
    private static final int FARTHEST = 25;

    private final Map<Long, Operation> operations = new LinkedHashMap<>();
    private final Set<Long> givenBack = new HashSet<>();
    private final Random random;

    private ClientHistoryBuilder(Random random) {
        this.random = random;
    }

    static List<Operation> by(Run run, Random random) {
        ClientHistoryBuilder seen = new ClientHistoryBuilder(random);
        run.history.forEach(seen::noteGivenBack);
        run.history.forEach(seen::note);
        return new ArrayList<>(seen.operations.values());
    }

    /** Records the grants that were taken back because they could not be delivered. */
    private void noteGivenBack(Run.Applied applied) {
        if (applied.command() instanceof Command.ReturnGrant returned) {
            givenBack.add(returned.fencingToken());
        }
    }

    private void note(Run.Applied applied) {
        long at = applied.nowNanos() * SCALE;
        switch (applied.command()) {
            case Command.Acquire it ->
                called(
                        it.requester(),
                        new Request.Acquire(it.keys(), it.owner(), it.waitNanos() * SCALE, it.leaseNanos() * SCALE),
                        at);
            case Command.Release it -> called(it.requester(), new Request.Release(it.keys(), it.fencingToken()), at);
            case Command.Disconnect _, Command.ReturnGrant _, Command.Advance _, Command.Sweep _ -> {}
        }
        for (Effect effect : applied.effects()) {
            if (effect instanceof Effect.Reply reply) {
                returned(reply, at);
            }
        }
    }

    private void called(Requester requester, Request request, long at) {
        long id = requester.correlation();
        long call = at - random.nextInt(FARTHEST);
        operations.put(id, Operation.open(id, "c" + requester.connection(), request, call));
    }

    private void returned(Effect.Reply reply, long at) {
        boolean lost = random.nextInt(12) == 0
                || (reply instanceof Effect.Granted it && givenBack.contains(it.fencingToken()));
        if (!lost) {
            long end = at + random.nextInt(FARTHEST);
            operations.computeIfPresent(
                    reply.requester().correlation(), (_, operation) -> operation.returned(outcomeOf(reply), end));
        }
    }

    /** Converts a reply to the outcome that a client would record. */
    public static Outcome outcomeOf(Effect.Reply reply) {
        return switch (reply) {
            case Effect.Granted granted -> new Outcome.Granted(granted.fencingToken());
            case Effect.TimedOut _ -> new Outcome.TimedOut();
            case Effect.Busy _ -> new Outcome.Busy();
            case Effect.Released _ -> new Outcome.Released();
            case Effect.NotCurrent _ -> new Outcome.NotCurrent();
            case Effect.OtherKeySet _ -> new Outcome.NothingDone();
        };
    }
}
