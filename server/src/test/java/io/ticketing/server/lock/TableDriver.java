package io.ticketing.server.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.config.LockLimits;
import java.util.ArrayList;
import java.util.List;

/** Drives a lock table with a virtual clock in seconds, and returns the results of each command. */
final class TableDriver {
    static final LockLimits ROOMY = new LockLimits(100, 100, 100, 100, 100);
    static final long SECOND = 1_000_000_000L;
    static final long START_NANOS = 1_000 * SECOND;

    final LockTable table;

    private final List<Effect> effects = new ArrayList<>();
    private long nowNanos = START_NANOS;
    private long requests;

    TableDriver() {
        this(ROOMY);
    }

    TableDriver(LockLimits limits) {
        table = new LockTable(limits, 0, effects::add);
    }

    /** Creates a new leader's table. Its holders were granted at {@link #START_NANOS}, and its first token is 101. */
    TableDriver(LockLimits limits, InitialHolder... inherited) {
        table = new LockTable(limits, 100, List.of(inherited), effects::add);
    }

    static KeySet keys(String... names) {
        return KeySet.sorted(List.of(names).stream().map(Key::of).toList());
    }

    long nowNanos() {
        return nowNanos;
    }

    /** Advances the clock without applying any command. */
    void pass(long seconds) {
        nowNanos += seconds * SECOND;
    }

    List<Effect> apply(Command command) {
        effects.clear();
        table.apply(command, nowNanos);
        return List.copyOf(effects);
    }

    /** Applies an acquire whose connection number equals its owner id. */
    List<Effect> acquire(long owner, long waitSeconds, long leaseSeconds, String... names) {
        return apply(new Command.Acquire(
                new Requester(owner, ++requests), keys(names), owner, waitSeconds * SECOND, leaseSeconds * SECOND));
    }

    /**
     * Applies an acquire that may replace its owner's grant from an earlier leader, as at a port with
     * {@code retry=reclaim}.
     */
    List<Effect> retry(long owner, long waitSeconds, long leaseSeconds, String... names) {
        return apply(new Command.Acquire(
                new Requester(owner, ++requests),
                keys(names),
                owner,
                waitSeconds * SECOND,
                leaseSeconds * SECOND,
                true));
    }

    /** Acquires free keys and returns the token. */
    long hold(long owner, long leaseSeconds, String... names) {
        return granted(acquire(owner, 0, leaseSeconds, names)).fencingToken();
    }

    /** Requests held keys and asserts that the request is queued. */
    void queue(long owner, long waitSeconds, String... names) {
        assertThat(only(acquire(owner, waitSeconds, 10, names))).isInstanceOf(Effect.Queued.class);
    }

    List<Effect> release(long token, String... names) {
        return apply(new Command.Release(new Requester(99, ++requests), keys(names), token));
    }

    List<Effect> disconnect(long connection) {
        return apply(new Command.Disconnect(connection));
    }

    List<Effect> giveBack(long token, String... names) {
        return apply(new Command.ReturnGrant(keys(names), token));
    }

    List<Effect> advance() {
        return apply(new Command.Advance());
    }

    List<Effect> sweep() {
        return apply(new Command.Sweep());
    }

    KeyView view(String name) {
        return table.view(Key.of(name)).orElseThrow();
    }

    boolean knows(String name) {
        return table.view(Key.of(name)).isPresent();
    }

    /** Returns the token of the key's holder. */
    long holderOf(String name) {
        KeyView.HolderView holder = view(name).holder();
        assertThat(holder).as("holder of %s", name).isNotNull();
        return holder == null ? 0 : holder.fencingToken();
    }

    List<Long> queueOf(String name) {
        return table.queue(Key.of(name), 100).stream()
                .map(KeyView.WaiterView::owner)
                .toList();
    }

    static Effect only(List<Effect> effects) {
        assertThat(effects).hasSize(1);
        return effects.getFirst();
    }

    /** Returns the only grant among the results of a command. */
    static Effect.Granted granted(List<Effect> effects) {
        return the(Effect.Granted.class, effects);
    }

    /** Returns the only result of this type among the results of a command. */
    static <T extends Effect> T the(Class<T> kind, List<Effect> effects) {
        List<T> found =
                effects.stream().filter(kind::isInstance).map(kind::cast).toList();
        assertThat(found).as("%s in %s", kind.getSimpleName(), effects).hasSize(1);
        return found.getFirst();
    }

    /** Returns the simple class names of a command's results, in order. */
    static List<String> kinds(List<Effect> effects) {
        return effects.stream().map(effect -> effect.getClass().getSimpleName()).toList();
    }
}
