package io.ticketing.server.loop;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.LockState;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The loop that decides over locks, alone or in a cluster: it takes commands in the order in which they come, and brings each effect
 * to the watchers and to the connection that it answers. Only {@link #execute}, {@link #nowNanos} and those that say so may be called from any thread;
 * everything else on the loop's own.
 */
public abstract class LockService implements Executor {
    private static final int RESERVE_BYTES = 4 << 20;

    protected final LoopThread thread;
    protected final ReplyRouter replies;
    protected final LockWatchers watchers = new LockWatchers();
    private final LongSupplier nanoTime;
    private final ConnectionDirectory connections;
    private final ArrayDeque<Command> arrived = new ArrayDeque<>();
    private final CompletableFuture<String> broken = new CompletableFuture<>();

    @SuppressWarnings("UnusedVariable") // It is there to be let go.
    private volatile byte @Nullable [] reserve;

    private boolean applying;

    /** With a clock that never goes back. */
    @SuppressWarnings("this-escape") // the directory asks for the state only when connections close
    protected LockService(LoopThread thread, LongSupplier nanoTime) {
        this.thread = new WatchedThread(thread);
        this.nanoTime = nanoTime;
        this.connections = new ConnectionDirectory(number -> state().holdsAny(number));
        this.replies = new ReplyRouter(connections);
    }

    /** Who holds and who waits, to be read on the loop; commands go through {@link #apply}. */
    public abstract LockState state();

    /** Ends a batch: sends what was written, once for each connection, and sets the timer. */
    public abstract void flush();

    /** Freezes the table: what is held stays held. Who waits, or asks from now on, is told that nothing was done for it. */
    public abstract void stop();

    /** Carries out or declines the command whose turn it is; never called from within itself. */
    protected abstract void applyNext(Command command);

    /** Why a request that is declined now is not carried out. */
    protected abstract NotServed whyNotServed();

    /** Runs a task on the loop, from any thread; a read of the state for example. What it writes is flushed after it. */
    @Override
    public final void execute(Runnable task) {
        thread.execute(() -> {
            task.run();
            flush();
        });
    }

    /** Holds some heap until it has run out, so that the server can say so then, and end. From any thread. */
    public final void keepReserve() {
        reserve = new byte[RESERVE_BYTES];
    }

    /**
     * Memory ran out on the loop, outside its tasks. The table may be half changed, so it {@linkplain #stop stops}. From any thread.
     *
     * @param error null if it is lost, with the loop's thread
     */
    public final void ranOutOfMemory(@Nullable OutOfMemoryError error) {
        dropReserve();
        if (broken.complete(HeapRoom.exhausted(error)) && error != null) {
            execute(this::stop);
        }
    }

    /** For a server that has ended. From any thread. */
    public final void dropReserve() {
        reserve = null;
    }

    /** Whether nothing that it has decided may leave any more. */
    protected final boolean isBroken() {
        return broken.isDone();
    }

    /** Completes, with a sentence for people, when the heap has run out on the loop. From any thread. */
    public final CompletionStage<String> broken() {
        return broken;
    }

    /** Netty would log the error and go on: a new leader without its table would keep all others from leading. */
    private final class WatchedThread implements LoopThread {
        private final LoopThread real;

        WatchedThread(LoopThread real) {
            this.real = real;
        }

        @Override
        public void execute(Runnable task) {
            real.execute(() -> run(task));
        }

        @Override
        public Scheduled schedule(Runnable task, long delayNanos) {
            return real.schedule(() -> run(task), delayNanos);
        }

        private void run(Runnable task) {
            try {
                task.run();
            } catch (OutOfMemoryError exhausted) {
                ranOutOfMemory(exhausted);
            }
        }
    }

    /** From now on the watcher sees every command and effect. */
    public final void watch(LockWatcher watcher) {
        watchers.add(watcher);
    }

    /** Who is connected, and who was and still holds something. */
    public final ConnectionDirectory connections() {
        return connections;
    }

    /** The instant that a command applied now would see. */
    public final long nowNanos() {
        return nanoTime.getAsLong();
    }

    /** A connection has finished its handshake. Its replies go to the sink until {@link #disconnect}. */
    public ConnectionInfo connect(HostPort remote, WireVersion wire, ReplySink sink) {
        ConnectionInfo connection = connections.open(remote, wire, sink);
        watchers.onConnectionOpened(connection, nowNanos());
        return connection;
    }

    /** The connection has closed: its waiters are dropped, what it holds stays. Without effect the second time. */
    public final void disconnect(ConnectionInfo connection) {
        if (!connections.isOpen(connection.number())) {
            return;
        }
        apply(new Command.Disconnect(connection.number()));
        connections.close(connection);
        watchers.onConnectionClosed(connection, nowNanos());
    }

    /**
     * Applies the command and writes its replies, now or later; {@link #flush} sends them. A command that comes while another one's
     * replies are being written, as the return of a grant that could not be written does, is applied right after it.
     */
    public final void apply(Command command) {
        if (isBroken()) {
            decline(command);
            return;
        }
        arrived.add(command);
        if (applying) {
            return;
        }
        applying = true;
        try {
            for (Command next = arrived.poll(); next != null; next = arrived.poll()) {
                applyNext(next);
            }
        } finally {
            applying = false;
        }
    }

    /** Answers B without asking the table (row A5), as when the connection has too many open requests. */
    public void refuse(Command.Acquire command, Effect.Limit limit) {
        long now = nowNanos();
        watchers.onCommand(command, now);
        publish(new Effect.Busy(command.requester(), command.keys(), command.owner(), limit), now);
    }

    /** Tells the watchers, and whom it answers. */
    protected final void publish(Effect effect, long atNanos) {
        watchers.onEffect(effect, atNanos);
        if (effect instanceof Effect.Reply reply && !replies.reply(reply)) {
            switch (reply) {
                case Effect.Granted unheard -> apply(Command.ReturnGrant.of(unheard));
                case Effect.TimedOut _,
                        Effect.Busy _,
                        Effect.Released _,
                        Effect.NotCurrent _,
                        Effect.OtherKeySet _ -> {}
            }
        }
    }

    /** What a client did not ask for, such as the return of a grant, is dropped: its lease will end it. */
    protected final void decline(Command command) {
        switch (command) {
            case Command.Acquire acquire -> replies.notServed(acquire.requester(), true, whyNotServed());
            case Command.Release release -> replies.notServed(release.requester(), false, whyNotServed());
            case Command.Disconnect _, Command.ReturnGrant _, Command.Advance _, Command.Sweep _ -> {}
        }
    }
}
