package io.ticketing.observer;

import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.Future;
import io.ticketing.client.Backoff;
import io.ticketing.net.ConnectFailure;
import io.ticketing.net.EventLoops;
import io.ticketing.net.Route;
import io.ticketing.net.RoutedDialer;
import io.ticketing.observer.proto.HistoryPart;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalPart;
import io.ticketing.observer.proto.JournalReceipt;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.ObserverRequest;
import io.ticketing.observer.proto.ReadHistory;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.observer.proto.WriteJournal;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import io.ticketing.tls.TlsSetup;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the locks of one server over TCP. It has its own event loop, and calls its listener on that loop's thread.
 */
public final class ObserverClient implements ObserverSession, JournalSession {
    private static final Logger LOG = LoggerFactory.getLogger(ObserverClient.class);

    private final Consumer<? super Signal> signals;
    private final Consumer<? super SnapshotProgress> progress;
    private final EventLoopGroup group;
    private final EventLoop loop;
    private final RoutedDialer dialer;
    private final EventSequence sequence = new EventSequence();
    private final Events events = new Events();
    private final JournalExchange journal = new JournalExchange(this::write);
    private ObserverOptions options;
    private TlsSetup tls;
    private ObserverSubscription subscription;
    private Backoff backoff = Backoff.NONE;
    private Consumer<HistoryPart> historyParts = part -> {};
    private int attempt;
    private boolean isRefused;
    private long welcomedNanos;
    private @Nullable Future<?> dialling;
    private @Nullable Channel channel;
    private volatile @Nullable ObserverConversation conversation;
    private volatile boolean closed;

    private ObserverClient(
            ObserverOptions options,
            Route route,
            ObserverSubscription subscription,
            Consumer<? super Signal> signals,
            Consumer<? super SnapshotProgress> progress) {
        this.options = options;
        this.dialer = new RoutedDialer(route);
        this.tls = TlsSetup.of(options.tls());
        this.subscription = subscription;
        this.signals = signals;
        this.progress = progress;
        this.group = EventLoops.single("ticketing-observer");
        this.loop = group.next();
    }

    /**
     * Starts to watch a server and returns at once. The session reconnects until it is refused or closed.
     *
     * @param signals the listener for the server's data and for changes of the connection; it is called on the
     *     session's thread, in order, and must not block
     */
    public static ObserverClient start(
            ObserverOptions options, ObserverSubscription subscription, Consumer<? super Signal> signals) {
        return start(options, subscription, signals, progress -> {});
    }

    /**
     * Starts to watch a server, and also reports the progress of each snapshot that arrives in several parts.
     *
     * @param signals the listener for the server's data and for changes of the connection
     * @param progress the listener for the progress; both are called on the session's thread and must not block
     */
    public static ObserverClient start(
            ObserverOptions options,
            ObserverSubscription subscription,
            Consumer<? super Signal> signals,
            Consumer<? super SnapshotProgress> progress) {
        return start(options, Route.DIRECT, subscription, signals, progress);
    }

    /**
     * Starts to watch a server that is reached along the route.
     *
     * @param signals the listener for the server's data and for changes of the connection
     * @param progress the listener for the progress; both are called on the session's thread and must not block
     */
    public static ObserverClient start(
            ObserverOptions options,
            Route route,
            ObserverSubscription subscription,
            Consumer<? super Signal> signals,
            Consumer<? super SnapshotProgress> progress) {
        ObserverClient client = new ObserverClient(options, route, subscription, signals, progress);
        client.loop.execute(client::connect);
        return client;
    }

    private void connect() {
        if (closed) {
            return;
        }
        attempt++;
        events.signal(new Signal.Connecting(options.address(), attempt));
        if (tls instanceof TlsSetup.Broken broken) {
            events.refused(broken.problem());
        } else {
            dial();
        }
    }

    private void dial() {
        ObserverConversation next = new ObserverConversation(options, subscription, sequence, events);
        conversation = next;
        long startNanos = options.nanoTime().getAsLong();
        ChannelInitializer<Channel> initializer = new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel opened) {
                channel = opened;
                opened.pipeline().addLast(new ObserverPortCheck(options.address()));
                ObserverFrames.addTo(
                        opened.pipeline(), ObserverReply.getDefaultInstance(), ObserverFrames.MAX_REPLY_BYTES);
                opened.pipeline().addLast(next);
                // The TLS handler is added last, because it starts its handshake at once and the other handlers must
                // see if that handshake fails.
                if (tls instanceof TlsSetup.Ready ready) {
                    ready.secure(opened, options.address());
                }
            }
        };
        Future<?> connecting =
                dialer.dial(loop, options.address(), attempt - 1, options.handshakeTimeout(), initializer);
        dialling = connecting;
        var unused = connecting.addListener(done -> {
            if (!done.isSuccess()) {
                events.lost(reason(done.cause(), options.nanoTime().getAsLong() - startNanos), false);
            }
        });
    }

    private Problem reason(Throwable cause, long elapsedNanos) {
        if (cause instanceof ProblemException ofRoute) {
            return ofRoute.problem();
        }
        if (cause instanceof UnknownHostException) {
            return Problem.of("host.unknown", options.address().host());
        }
        return ConnectFailure.isRefusal(cause, elapsedNanos)
                ? Problem.of("nobody.listens", options.address())
                : Problem.of("of", options.address(), Problem.from(cause));
    }

    @Override
    public synchronized void subscribe(ObserverSubscription wanted) {
        if (!closed) {
            loop.execute(() -> applySubscription(wanted));
        }
    }

    /**
     * Connects again if the session has been refused, and does nothing otherwise. Unlike a new session, this one does
     * not repeat the events that it has already reported. Any thread may call this method.
     *
     * @param next the options from now on, such as a new token; the files of its certificates are read again
     */
    public synchronized void retry(ObserverOptions next) {
        if (!closed) {
            loop.execute(() -> {
                if (isRefused) {
                    isRefused = false;
                    options = next;
                    tls = TlsSetup.of(next.tls());
                    connect();
                }
            });
        }
    }

    /**
     * Returns whether the peer of the latest attempt has answered in the observer protocol, even with a refusal. Any
     * thread may call this method.
     */
    public boolean hasAnswered() {
        ObserverConversation latest = conversation;
        return latest != null && latest.hasAnswered();
    }

    /**
     * Requests recorded history from the server, which must have accepted this session. The chunks of the answer are
     * delivered on the session's thread.
     */
    void readHistory(ReadHistory wanted, Consumer<HistoryPart> parts) {
        loop.execute(() -> {
            historyParts = parts;
            write(ObserverRequest.newBuilder().setReadHistory(wanted).build());
        });
    }

    @Override
    public synchronized void readJournal(JournalDepth depth, Listener listener) {
        if (!closed) {
            loop.execute(() -> journal.read(depth, listener));
        }
    }

    @Override
    public synchronized void writeJournal(WriteJournal write, byte[] token) {
        if (!closed) {
            loop.execute(() -> journal.write(write, token));
        }
    }

    private void write(ObserverRequest request) {
        Objects.requireNonNull(conversation).write(request);
    }

    private void applySubscription(ObserverSubscription wanted) {
        subscription = wanted;
        if (conversation != null) {
            conversation.subscribe(wanted);
        }
    }

    @Override
    public void close() {
        end();
        // On the session's own thread, no other call of the listener can be in progress, and waiting would deadlock.
        if (!loop.inEventLoop()) {
            group.terminationFuture().awaitUninterruptibly(3, TimeUnit.SECONDS);
        }
    }

    private synchronized void end() {
        if (!closed) {
            closed = true;
            loop.execute(this::closeChannel);
            var unused = group.shutdownGracefully(0, 2, TimeUnit.SECONDS);
        }
    }

    private void closeChannel() {
        journal.disconnected();
        if (dialling != null) {
            dialling.cancel(false);
        }
        if (channel != null) {
            var unused = channel.close();
        }
    }

    /** Passes what a connection reports on to the application's listener, and schedules reconnects. */
    private final class Events implements ConversationEvents {
        @Override
        public void welcomed(Welcome welcome) {
            welcomedNanos = options.nanoTime().getAsLong();
            signal(new Signal.Connected(options.address(), welcome));
            journal.connected(welcome);
        }

        @Override
        public void signal(Signal signal) {
            try {
                if (!closed) {
                    signals.accept(signal);
                }
            } catch (RuntimeException ofListener) {
                LOG.warn(
                        "The listener of the observer session with {} threw an exception.",
                        options.address(),
                        ofListener);
                // The listener may have missed a change, so reconnect to give it a full snapshot.
                if (channel != null && channel.isActive()) {
                    channel.pipeline().fireExceptionCaught(ofListener);
                }
            }
        }

        @Override
        public void progress(SnapshotProgress next) {
            if (!closed) {
                progress.accept(next);
            }
        }

        @Override
        public void history(HistoryPart part) {
            if (!closed) {
                historyParts.accept(part);
            }
        }

        @Override
        public void journal(JournalPart part, long asOfNanos) {
            if (!closed) {
                journal.arrived(part, asOfNanos);
            }
        }

        @Override
        public void receipt(JournalReceipt receipt) {
            if (!closed) {
                journal.arrived(receipt);
            }
        }

        @Override
        public void refused(Problem problem) {
            journal.disconnected();
            isRefused = true;
            signal(new Signal.Refused(options.address(), problem));
        }

        @Override
        public void lost(Problem reason, boolean hadWelcome) {
            journal.disconnected();
            if (closed) {
                return;
            }
            long now = options.nanoTime().getAsLong();
            backoff = hadWelcome ? backoff.afterSession(Duration.ofNanos(now - welcomedNanos)) : backoff.afterFailure();
            attempt = hadWelcome ? 0 : attempt;
            Duration delay = backoff.delay();
            signal(new Signal.Lost(options.address(), reason, now + delay.toNanos()));
            var unused = loop.schedule(ObserverClient.this::connect, delay.toMillis(), TimeUnit.MILLISECONDS);
        }
    }
}
