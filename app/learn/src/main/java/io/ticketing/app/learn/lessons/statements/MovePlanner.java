package io.ticketing.app.learn.lessons.statements;

import static io.ticketing.app.learn.lessons.statements.Move.Kind.ACQUIRE;
import static io.ticketing.app.learn.lessons.statements.Move.Kind.ACQUIRE_BRIEFLY;
import static io.ticketing.app.learn.lessons.statements.Move.Kind.DISCONNECT;
import static io.ticketing.app.learn.lessons.statements.Move.Kind.RELEASE;
import static io.ticketing.app.learn.lessons.statements.Move.Kind.TRY;

import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds the moves that lead from the present state of a key to a statement of the specification. */
public final class MovePlanner {
    private final List<String> actors;
    private final Server server;
    private final List<Move> moves = new ArrayList<>();

    /** The holder and then the waiters, after the moves so far. */
    private final List<String> line = new ArrayList<>();

    /**
     * What decides whether a server can show a statement.
     *
     * @param sweeps whether an expired key stays until a sweep, as on a single server
     */
    public record Server(int waitersPerKey, boolean sweeps) {}

    private MovePlanner(List<String> actors, Server server) {
        this.actors = actors;
        this.server = server;
    }

    /** Returns the moves, or empty if these actors cannot provoke the statement on this server, or others use the key. */
    public static Optional<List<Move>> plan(Statement statement, ScenarioKey key, List<String> actors, Server server) {
        MovePlanner planner = new MovePlanner(actors, server);
        if (key.hasHolder()) {
            planner.line.add(key.holder());
        }
        planner.line.addAll(key.waiters());
        if (!actors.containsAll(planner.line)) {
            return Optional.empty();
        }
        if (key.expired()) {
            planner.release();
        }
        return planner.plan(statement);
    }

    private Optional<List<Move>> plan(Statement statement) {
        int full = (int) Math.min(actors.size(), server.waitersPerKey() + 1L);
        int most = actors.size() - 1;
        return switch (statement) {
            case A1 -> withLine(0, 0, () -> List.of(ACQUIRE.by(outsider())));
            case A2 -> atLeaseEnd(TRY.by(actors.get(1)));
            case A3 -> withLine(1, most, () -> List.of(TRY.by(outsider())));
            case A4 -> withLine(1, full - 1, () -> List.of(ACQUIRE.by(outsider())));
            case A5 -> full > most ? Optional.empty() : withLine(full, full, () -> List.of(ACQUIRE.by(outsider())));
            case R1 -> withLine(2, full, () -> List.of(RELEASE.by(holder())));
            case R2 -> withLine(1, 1, () -> List.of(RELEASE.by(holder())));
            case R3 -> withLine(1, most, () -> List.of(RELEASE.by(outsider())));
            case R4 -> withLine(0, 0, () -> List.of(RELEASE.by(outsider())));
            case EXPIRY ->
                withLine(
                        0,
                        0,
                        () -> List.of(
                                ACQUIRE_BRIEFLY.by(actors.get(0)),
                                ACQUIRE.by(actors.get(1)),
                                Move.LEASE_ENDS,
                                Move.TIMERS_FIRE));
            case DISCONNECT -> withLine(2, full, () -> List.of(DISCONNECT.by(line.getLast())));
            case FIRST_WAITER -> withLine(3, full, () -> List.of(RELEASE.by(holder())));
            case SAME_OWNER -> withLine(1, 1, () -> List.of(TRY.by(holder()), ACQUIRE.by(holder())));
            case LATE_RELEASE -> atLeaseEnd(RELEASE.by(actors.get(0)));
            // These need two keys on one connection, a timer that is late, and a look into the nodes.
            case OUT_OF_ORDER, UNFAIR_EXPIRY, CONSENSUS -> Optional.empty();
        };
    }

    private Optional<List<Move>> atLeaseEnd(Move move) {
        return server.sweeps()
                ? withLine(0, 0, () -> List.of(ACQUIRE_BRIEFLY.by(actors.get(0)), Move.LEASE_ENDS, move))
                : Optional.empty();
    }

    /** Brings the number of the holder and the waiters into this range, and then makes the last moves. */
    private Optional<List<Move>> withLine(int min, int max, Supplier<List<Move>> last) {
        if (min > max) {
            return Optional.empty();
        }
        while (line.size() > max) {
            release();
        }
        while (line.size() < min) {
            moves.add(ACQUIRE.by(outsider()));
            line.add(outsider());
        }
        moves.addAll(last.get());
        return Optional.of(List.copyOf(moves));
    }

    private void release() {
        moves.add(RELEASE.by(line.removeFirst()));
    }

    private String holder() {
        return line.getFirst();
    }

    private String outsider() {
        return actors.stream()
                .filter(actor -> !line.contains(actor))
                .findFirst()
                .orElseThrow();
    }
}
