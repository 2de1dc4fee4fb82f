package io.ticketing.server.observer;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.util.concurrent.ScheduledFuture;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.Hello;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.ObserverRequest;
import io.ticketing.observer.proto.Pong;
import io.ticketing.observer.proto.ReadHistory;
import io.ticketing.observer.proto.ReadJournal;
import io.ticketing.observer.proto.RefusalReason;
import io.ticketing.observer.proto.Refused;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.observer.proto.WriteJournal;
import io.ticketing.problem.Problem;
import io.ticketing.recording.RecordingFormat;
import io.ticketing.secret.FinalLineBreak;
import io.ticketing.server.journal.JournalConnection;
import io.ticketing.server.journal.JournalService;
import io.ticketing.server.net.PeerErrorText;
import io.ticketing.server.net.Ports;
import io.ticketing.server.net.RateLimitedLog;
import io.ticketing.server.net.Seats;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles one connection to the observer port. The observer must send a Hello message within ten seconds. An observer's
 * requests never affect the locks.
 */
final class ObserverConnection extends SimpleChannelInboundHandler<ObserverRequest> {
    static final int PROTOCOL_VERSION = 1;
    static final long HELLO_SECONDS = 10;

    private static final int NAME_LENGTH = 64;

    private final ObserverHub hub;
    private final JournalService journalService;
    private final ObserverToken token;
    private final ObserverSeats seats;
    private final Supplier<Welcome.Builder> welcome;
    private final RateLimitedLog log;
    private @Nullable ScheduledFuture<?> helloLimit;
    private Seats.@Nullable Seat seatBeforeHello;
    private @Nullable JournalConnection journal;
    private boolean welcomed;
    private boolean ended;
    private boolean hasReadHistory;

    ObserverConnection(
            ObserverHub hub,
            JournalService journalService,
            ObserverToken token,
            ObserverSeats seats,
            Supplier<Welcome.Builder> welcome,
            RateLimitedLog log) {
        this.hub = hub;
        this.journalService = journalService;
        this.token = token;
        this.seats = seats;
        this.welcome = welcome;
        this.log = log;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        helloLimit = context.executor().schedule(() -> timeOut(context), HELLO_SECONDS, TimeUnit.SECONDS);
        seatBeforeHello = seats.beforeHello().take(context.channel(), new Occupant("", () -> displace(context)));
    }

    private record Occupant(String kind, Runnable dismissal) implements Seats.Occupant {
        @Override
        public void dismiss() {
            dismissal.run();
        }
    }

    /** Closes the connection because a newcomer needs its seat. An observer is told that it may come back. */
    private void displace(ChannelHandlerContext context) {
        hub.live().leave(context.channel());
        if (ended) {
            return;
        }
        if (welcomed) {
            refuse(
                    context,
                    RefusalReason.REFUSAL_REASON_TOO_MANY_OBSERVERS,
                    "More than " + ObserverSeats.REGULAR + " observers are connected, so this one had to make room for"
                            + " another. Close those that are not needed; the server's log names them.");
        } else {
            ended = true;
            log.line("observer {}: closed: too many connections", Ports.remoteOf(context.channel()));
            var _ = context.close();
        }
    }

    /**
     * Closes a connection whose Hello message did not arrive in time. No refusal is sent, because an observer that was
     * merely slow would not reconnect after a refusal.
     */
    private void timeOut(ChannelHandlerContext context) {
        ended = true;
        log.line("observer {}: closed: no Hello within {} s", Ports.remoteOf(context.channel()), HELLO_SECONDS);
        var _ = context.close();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ObserverRequest request) {
        if (ended) {
            return;
        }
        if (request.hasHello()) {
            hello(context, request.getHello());
        } else if (welcomed && request.hasReadHistory()) {
            readHistory(context, request.getReadHistory());
        } else if (journal != null && request.hasReadJournal()) {
            readJournal(context, journal, request.getReadJournal());
        } else if (journal != null && request.hasWriteJournal()) {
            writeJournal(context, journal, request.getWriteJournal());
        } else if (welcomed) {
            serve(context, request);
        } else {
            malformed(context, "The first message to an observer port must be Hello.");
        }
    }

    private void serve(ChannelHandlerContext context, ObserverRequest request) {
        switch (request.getKindCase()) {
            case PING -> pong(context, request.getPing().getId());
            case SUBSCRIBE -> hub.live().subscribe(context.channel(), request.getSubscribe());
            case WATCH_QUEUES -> hub.live().watchQueues(context.channel(), request.getWatchQueues());
            case HELLO, KIND_NOT_SET -> malformed(context, "This server does not support that observer request.");
        }
    }

    private void readHistory(ChannelHandlerContext context, ReadHistory wanted) {
        if (hasReadHistory || hub.history().isEmpty()) {
            malformed(
                    context,
                    "ReadHistory may be sent only once per connection, and only if the server keeps a history.");
        } else if (Integer.compareUnsigned(wanted.getNewestFormat(), RecordingFormat.CURRENT.version()) < 0) {
            refuse(
                    context,
                    RefusalReason.REFUSAL_REASON_VERSION,
                    "This server (version " + welcome.get().getServerVersion()
                            + ") sends its history in recording format "
                            + RecordingFormat.CURRENT.version()
                            + ", but the observer asks for format 1, as version 0.1.0 does."
                            + " Upgrade the observer, or set ReadHistory.newest_format in a program of your own.");
        } else {
            hasReadHistory = true;
            hub.history().orElseThrow().send(context.channel(), wanted);
        }
    }

    private void readJournal(ChannelHandlerContext context, JournalConnection opened, ReadJournal wanted) {
        if (opened.hasAsked()) {
            malformed(context, "ReadJournal may be sent only once per connection.");
        } else {
            opened.read(wanted);
        }
    }

    private void writeJournal(ChannelHandlerContext context, JournalConnection opened, WriteJournal write) {
        if (write.getEntriesCount() > JournalRules.MAX_ENTRIES_IN_A_WRITE) {
            malformed(context, "WriteJournal may have at most " + JournalRules.MAX_ENTRIES_IN_A_WRITE + " entries.");
        } else {
            opened.write(write);
        }
    }

    private void hello(ChannelHandlerContext context, Hello hello) {
        stopHelloLimit();
        if (welcomed) {
            malformed(context, "Hello may be sent only once.");
        } else if (hello.getProtocolVersion() != PROTOCOL_VERSION) {
            refuse(
                    context,
                    RefusalReason.REFUSAL_REASON_VERSION,
                    "This server supports version " + PROTOCOL_VERSION + " of the observer protocol, not "
                            + Integer.toUnsignedString(hello.getProtocolVersion())
                            + ". Use a console of the same release as the server.");
        } else if (!FinalLineBreak.isSameToken(
                token.bytes(), hello.getObserverToken().toByteArray())) {
            refuse(
                    context,
                    RefusalReason.REFUSAL_REASON_TOKEN,
                    Problem.of("token.observer").toString());
        } else {
            welcome(context, hello);
        }
    }

    private void welcome(ChannelHandlerContext context, Hello hello) {
        welcomed = true;
        String name = printable(hello.getObserverName());
        if (seatBeforeHello != null) {
            seatBeforeHello.vacate();
        }
        boolean isBuiltIn = name.equals(MonitorSite.PROGRAM);
        Seats own = isBuiltIn ? seats.builtIn() : seats.welcomed();
        var _ = own.take(context.channel(), new Occupant(programOf(name), () -> displace(context)));
        JournalConnection opened = new JournalConnection(journalService, context.channel(), hub::clock);
        journal = opened;
        hub.live().welcome(context.channel(), isBuiltIn, opened::lacksRecent);
        log.line("observer {}: welcomed: {}", Ports.remoteOf(context.channel()), name);
        var _ = write(
                context,
                ObserverReply.newBuilder()
                        .setWelcome(welcome.get()
                                .setKeepsHistory(hub.history().isPresent())
                                .setJournal(opened.info())
                                .setLoopSilenceMillis(hub.loopSilenceMillis())
                                .setClock(hub.clock())));
    }

    /** Returns the name up to its first digit, because a program may number its observers. */
    private static String programOf(String name) {
        return name.split("\\d", 2)[0];
    }

    /** Shortens the name and removes control characters, because the name is untrusted input that goes into the log. */
    private static String printable(String name) {
        return name.codePoints()
                .filter(c -> !Character.isISOControl(c))
                .limit(NAME_LENGTH)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    /**
     * Answers a ping unless the lock table's thread is stuck. The missing answer then tells the observer that its data
     * is stale.
     */
    private void pong(ChannelHandlerContext context, long id) {
        if (context.channel().isWritable() && hub.live().isAlive()) {
            var _ = write(
                    context,
                    ObserverReply.newBuilder()
                            .setPong(Pong.newBuilder().setId(id).setClock(hub.clock())));
        }
    }

    private void malformed(ChannelHandlerContext context, String sentence) {
        refuse(context, RefusalReason.REFUSAL_REASON_MALFORMED, sentence);
    }

    private void refuse(ChannelHandlerContext context, RefusalReason reason, String sentence) {
        log.line("observer {}: refused: {}", Ports.remoteOf(context.channel()), sentence);
        end(context, reason, sentence);
    }

    /**
     * Tells an observer that has completed the handshake why it is being disconnected, so that it knows whether to
     * reconnect.
     */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!welcomed || ended) {
            return;
        }
        if (event instanceof NoMemory(String sentence)) {
            refuse(context, RefusalReason.REFUSAL_REASON_NO_MEMORY, sentence);
        } else if (event == ServerStops.EVENT) {
            end(
                    context,
                    RefusalReason.REFUSAL_REASON_STOPPING,
                    Problem.of("closed.stopping").toString());
        }
    }

    /** Fired on a connection whose subscribed keys do not fit into the heap. */
    record NoMemory(String sentence) {}

    /** Fired on each connection when the port closes. */
    enum ServerStops {
        EVENT
    }

    private void end(ChannelHandlerContext context, RefusalReason reason, String sentence) {
        ended = true;
        Refused refused =
                Refused.newBuilder().setReason(reason).setText(sentence).build();
        var _ = write(context, ObserverReply.newBuilder().setRefused(refused)).addListener(ChannelFutureListener.CLOSE);
    }

    private static ChannelFuture write(ChannelHandlerContext context, ObserverReply.Builder reply) {
        return context.writeAndFlush(reply.build());
    }

    private void stopHelloLimit() {
        if (helloLimit != null) {
            helloLimit.cancel(false);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        stopHelloLimit();
        hub.live().leave(context.channel());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!ended) {
            ended = true;
            log.line("observer {}: closed: {}", Ports.remoteOf(context.channel()), PeerErrorText.describe(cause));
        }
        var _ = context.close();
    }
}
