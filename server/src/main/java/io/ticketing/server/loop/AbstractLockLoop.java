package io.ticketing.server.loop;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.auth.Credential;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.LockState;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the single-threaded loop that handles all lock requests, for both a single server and a cluster. It
 * processes commands in order of arrival, and delivers each result to the registered listeners and each reply to its
 * connection. Call its methods only on the loop thread, except for {@link #execute}, {@link #nowNanos} and methods that
 * say otherwise.
 */
public abstract class AbstractLockLoop implements LockSource {
    private static final int RESERVE_BYTES = 4 << 20;

    protected final LoopThread thread;
    protected final ReplyRouter replies;
    protected final LockWatchers watchers = new LockWatchers();
    private final LongSupplier nanoTime;
    private final ConnectionDirectory connections;
    private final ArrayDeque<Command> arrived = new ArrayDeque<>();
    private final CompletableFuture<String> broken = new CompletableFuture<>();

    @SuppressWarnings("UnusedVariable") // The field only holds memory that can be freed later.
    private volatile byte @Nullable [] reserve;

    private boolean applying;

    /** Creates a loop. {@code nanoTime} must be monotonic. */
    @SuppressWarnings("this-escape") // ConnectionDirectory calls state() only later, when connections close.
    protected AbstractLockLoop(LoopThread thread, LongSupplier nanoTime) {
        this.thread = new WatchedThread(thread);
        this.nanoTime = nanoTime;
        this.connections = new ConnectionDirectory(number -> state().holdsAny(number));
        this.replies = new ReplyRouter(connections);
    }

    /** Returns the holders and waiters, for reading on the loop thread. Changes go through {@link #apply}. */
    @Override
    public abstract LockState state();

    /**
     * Ends a batch of commands: flushes each connection that has pending replies once, and sets the timer for the next
     * lease or wait that ends.
     */
    public abstract void flush();

    /**
     * Freezes the lock table. Existing grants stay. Current waiters and all later requests get the reply that they were
     * not served.
     */
    public abstract void stop();

    /** Applies or declines the next command. It is never called reentrantly. */
    protected abstract void applyNext(Command command);

    /**
     * Returns the reason to send to a client whose request is not served now, such as that another node is the leader.
     */
    protected abstract NotServed notServedReason();

    /**
     * Runs a task on the loop thread, for example to read the state, and then flushes any replies. Any thread may call
     * this.
     */
    @Override
    public final void execute(Runnable task) {
        thread.execute(() -> {
            task.run();
            flush();
        });
    }

    /**
     * Reserves some heap that is freed when memory runs out, so that the server can still report the error and stop.
     * Any thread may call this.
     */
    public final void keepReserve() {
        reserve = new byte[RESERVE_BYTES];
    }

    /**
     * Reports that the loop thread ran out of memory. The table may be inconsistent, so the loop {@linkplain #stop
     * stops}. Any thread may call this.
     *
     * @param error the error, or null if it was lost because the loop thread died
     */
    public final void ranOutOfMemory(@Nullable OutOfMemoryError error) {
        dropReserve();
        if (broken.complete(HeapEstimator.exhausted(error)) && error != null) {
            execute(this::stop);
        }
    }

    /**
     * Reports that the loop thread could not load a class. Java never tries that again, so the loop {@linkplain #stop
     * stops}. Any thread may call this.
     */
    public final void cannotLoad(LinkageError error) {
        fail("The server cannot load a part of its program (" + error
                + "). It may have run out of file handles, or its files were changed. Start it again.");
    }

    /** Fails the loop for good, with a message for the user. Any thread may call this. */
    public final void fail(String sentence) {
        if (broken.complete(sentence)) {
            execute(this::stop);
        }
    }

    /** Frees the reserved heap. Any thread may call this. */
    public final void dropReserve() {
        reserve = null;
    }

    /**
     * Returns whether the loop has failed for good. After that, none of its results may be sent to clients or
     * listeners.
     */
    protected final boolean isBroken() {
        return broken.isDone();
    }

    /**
     * Returns a future that completes with a message for the user if the loop fails for good. Any thread may call
     * this.
     */
    public final CompletionStage<String> broken() {
        return broken;
    }

    /**
     * Wraps the loop's thread so that the server fails when a task runs out of memory. Netty would only log the error
     * and continue, and a new leader that failed to build its lock table would then keep every other node from leading.
     */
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
            } catch (LinkageError missing) {
                cannotLoad(missing);
            }
        }
    }

    @Override
    public final void watch(LockWatcher watcher) {
        watchers.add(watcher);
    }

    @Override
    public final ConnectionDirectory connections() {
        return connections;
    }

    @Override
    public final long nowNanos() {
        return nanoTime.getAsLong();
    }

    /**
     * Registers a connection that has completed its handshake. Its replies go to the sink until {@link #disconnect}.
     */
    public ConnectionInfo connect(HostPort remote, WireVersion wire, Credential credential, ReplySink sink) {
        ConnectionInfo connection = connections.open(remote, wire, credential, sink);
        watchers.onConnectionOpened(connection, nowNanos());
        return connection;
    }

    /** Registers a simulated connection, which has no client token. */
    public final ConnectionInfo connect(HostPort remote, WireVersion wire, ReplySink sink) {
        return connect(remote, wire, Credential.NONE, sink);
    }

    /** Drops the waiters of a closed connection and keeps its grants. A second call does nothing. */
    public final void disconnect(ConnectionInfo connection) {
        if (!connections.isOpen(connection.number())) {
            return;
        }
        apply(new Command.Disconnect(connection.number()));
        connections.close(connection);
        watchers.onConnectionClosed(connection, nowNanos());
    }

    /**
     * Applies the command and writes its replies, now or later; {@link #flush} sends them. A command that is submitted
     * while another is being applied, such as one that takes back an undeliverable grant, is applied right after that
     * one.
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

    /**
     * Answers "busy" (case A5 of the specification) without consulting the lock table, for example when the connection
     * has too many unanswered requests.
     */
    public void refuse(Command.Acquire command, Effect.Limit limit) {
        long now = nowNanos();
        watchers.onCommand(command, now);
        publish(new Effect.Busy(command.requester(), command.keys(), command.owner(), limit), now);
    }

    /** Passes a command's result to the listeners and, if it is a reply, to its connection. */
    protected final void publish(Effect effect, long atNanos) {
        watchers.onEffect(effect, atNanos);
        if (effect instanceof Effect.Granted grant) {
            deliver(grant, sendByNanos(grant, atNanos));
        } else if (effect instanceof Effect.Reply reply) {
            replies.reply(reply);
        }
    }

    /**
     * Returns the last time at which a grant may be sent. A client counts its lease from the reply, so it must not get
     * a grant that has used up more than half of its lease.
     */
    protected static long sendByNanos(Effect.Granted grant, long leaseStartNanos) {
        return leaseStartNanos + grant.leaseNanos() / 2;
    }

    /** Passes a grant to its connection, or takes the grant back if that connection has closed. */
    protected final void deliver(Effect.Granted grant, long sendByNanos) {
        if (!replies.grant(grant, sendByNanos)) {
            apply(Command.ReturnGrant.of(grant));
        }
    }

    /** Replies to a client that its request was not served. Internal commands are dropped. */
    protected final void decline(Command command) {
        switch (command) {
            case Command.Acquire acquire -> replies.notServed(acquire.requester(), true, notServedReason());
            case Command.Release release -> replies.notServed(release.requester(), false, notServedReason());
            case Command.Disconnect _, Command.ReturnGrant _, Command.Advance _, Command.Sweep _ -> {}
        }
    }
}
