package io.ticketing.server.relay;

import io.netty.buffer.ByteBuf;
import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.net.ClientStage;
import io.ticketing.wire.WireReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the bytes of one connection in both directions, and reports them to the listener. It also passes them on,
 * because a redirect or a gate can change them.
 */
final class Conversation {
    private final RelayContext context;
    private final long id;
    private final int route;
    private final HostPort client;
    private final HostPort relay;
    private final ClientOutput output;
    private final OwnReplies ownReplies;
    private final Runnable onProgress;
    private final HandshakeWatcher handshake = new HandshakeWatcher();
    private final FrameStream requests = new FrameStream();
    private final FrameStream replies = new FrameStream();
    private final List<RelayedReply> unreported = new ArrayList<>();
    private @Nullable Opened opened;
    private boolean isEnded;
    /** The grants that this connection has not released. Some of them may have ended in other ways. */
    private long unreleased;

    private record Opened(RelayedConnection connection, WireTranslator translator) {}

    /** Receives each run of a client's bytes that is meant for the server. A run may be empty. */
    private interface Forwarder {
        void forward(ByteBuf in, int from, int to);
    }

    /** Creates a conversation that runs {@code onProgress} at the end of the handshake and for each request. */
    Conversation(
            RelayContext context,
            long id,
            int route,
            HostPort client,
            HostPort relay,
            ClientOutput output,
            OwnReplies ownReplies,
            Runnable onProgress) {
        this.context = context;
        this.id = id;
        this.route = route;
        this.client = client;
        this.relay = relay;
        this.output = output;
        this.ownReplies = ownReplies;
        this.onProgress = onProgress;
    }

    ClientStage stage() {
        return opened == null
                ? ClientStage.HANDSHAKE
                : ClientStage.of(unreleased > 0, opened.translator().hasUnanswered());
    }

    /**
     * Passes the client's bytes to the server, reports the requests, and releases the buffer. Without a gate, the bytes
     * are sent before they are read, so that neither the listener's work nor an incomplete frame delays them.
     */
    void fromClient(ByteBuf received, Consumer<ByteBuf> server) {
        if (context.gate() == null) {
            server.accept(received.retainedSlice());
            readClient(received, (_, _, _) -> {});
        } else {
            readClient(received, (in, from, to) -> server.accept(slice(in, from, to)));
        }
    }

    private void readClient(ByteBuf received, Forwarder forwarder) {
        ByteBuf in = requests.joined(received);
        try {
            int start = in.readerIndex();
            if (!isEnded && handshake.skipClientPart(in)) {
                readRequests(open(), in, start, forwarder);
            } else {
                forwarder.forward(in, start, in.writerIndex());
            }
            endIfUnknown();
        } finally {
            in.release();
        }
    }

    private void readRequests(Opened open, ByteBuf in, int start, Forwarder forwarder) {
        long nowNanos = context.nanoTime().getAsLong();
        WireTranslator translator = open.translator();
        int unsent = start;
        WireReader reader = translator.requestReader();
        for (Object message = requests.next(reader, in); message != null; message = requests.next(reader, in)) {
            RelayedRequest request = translator.request(message, nowNanos);
            if (request instanceof RelayedRequest.Acquire acquire && refuseIfScreened(open, message, acquire)) {
                forwarder.forward(in, unsent, requests.frameStart());
                unsent = in.readerIndex();
            } else if (request != null && translator.remember(message, request)) {
                onProgress.run();
                context.listener().requested(open.connection(), request);
            }
        }
        forwarder.forward(in, unsent, in.readerIndex());
    }

    /** Returns whether the relay answers the acquire itself. The gate is asked only if its answer can be sent. */
    private boolean refuseIfScreened(Opened open, Object message, RelayedRequest.Acquire acquire) {
        ReplyGate gate = context.gate();
        if (gate == null || !handshake.allowsReplies() || !ownReplies.hasSpace()) {
            return false;
        }
        Optional<ReplyGate.Refusal> screened = gate.screen(open.connection(), acquire);
        screened.ifPresent(refusal ->
                ownReplies.sendAfter(refusal.delay(), () -> open.translator().refusal(message, refusal.outcome())));
        return screened.isPresent();
    }

    /**
     * Passes the server's bytes to the client, reports the replies, and releases the buffer. Returns false if the gate
     * wants the connection to be cut.
     */
    boolean fromServer(ByteBuf received) {
        ByteBuf in = replies.joined(received);
        try {
            int start = in.readerIndex();
            if (!isEnded && handshake.skipServerPart(in) && in.isReadable()) {
                return passReplies(open(), in, start);
            }
            if (handshake.takeRejection()) {
                context.reportRefusal(route, client, ConnectionRefusal.CONNECTION_REFUSAL_TOKEN);
            }
            pass(in, start, in.writerIndex());
            output.flush();
            endIfUnknown();
            return true;
        } finally {
            in.release();
        }
    }

    /** Writes each run of unchanged frames as one slice of the original buffer. */
    private boolean passReplies(Opened open, ByteBuf in, int start) {
        long nowNanos = context.nanoTime().getAsLong();
        WireTranslator translator = open.translator();
        int unsent = start;
        WireReader reader = translator.replyReader();
        for (Object message = replies.next(reader, in); message != null; message = replies.next(reader, in)) {
            ReplyGate.Verdict verdict = verdictOn(open.connection(), translator.reply(message, nowNanos));
            ByteBuf replacement = translator.replacement(message);
            if (verdict instanceof ReplyGate.Pass && replacement == null) {
                continue;
            }
            pass(in, unsent, replies.frameStart());
            unsent = in.readerIndex();
            ByteBuf frame = replacement != null ? replacement : slice(in, replies.frameStart(), unsent);
            if (!carryOut(verdict, frame)) {
                return false;
            }
        }
        pass(in, unsent, in.readerIndex());
        output.flush();
        for (RelayedReply reply : unreported) {
            context.listener().replied(open.connection(), reply);
        }
        unreported.clear();
        return true;
    }

    /** Without a gate, the reply is reported after it is sent, so that the listener's work does not delay it. */
    private ReplyGate.Verdict verdictOn(RelayedConnection connection, @Nullable RelayedReply reply) {
        if (reply == null) {
            return ReplyGate.PASS;
        }
        countGrants(reply);
        ReplyGate gate = context.gate();
        if (gate == null) {
            unreported.add(reply);
            return ReplyGate.PASS;
        }
        context.listener().replied(connection, reply);
        return gate.decide(connection, reply);
    }

    private void countGrants(RelayedReply reply) {
        if (reply instanceof RelayedReply.Answer answer) {
            if (answer.outcome() == RelayedReply.Outcome.GRANTED) {
                unreleased++;
            } else if (answer.outcome() == RelayedReply.Outcome.RELEASED && unreleased > 0) {
                unreleased--;
            }
        }
    }

    private boolean carryOut(ReplyGate.Verdict verdict, ByteBuf frame) {
        switch (verdict) {
            case ReplyGate.Pass _ -> output.write(frame);
            case ReplyGate.Delay delay -> output.writeAfter(delay.time(), frame);
            case ReplyGate.Drop _, ReplyGate.Cut _ -> frame.release();
        }
        return !(verdict instanceof ReplyGate.Cut);
    }

    private void pass(ByteBuf in, int from, int to) {
        if (from < to) {
            output.write(slice(in, from, to));
        }
    }

    private static ByteBuf slice(ByteBuf in, int from, int to) {
        return in.retainedSlice(from, to - from);
    }

    private Opened open() {
        if (opened == null) {
            WireVersion wire = Objects.requireNonNull(handshake.wire());
            RelayedConnection connection =
                    new RelayedConnection(id, context.nodes().route(route).node(), client, relay, wire);
            opened = new Opened(connection, translatorFor(connection));
            onProgress.run();
            context.listener().opened(connection, context.nanoTime().getAsLong());
        }
        return opened;
    }

    private WireTranslator translatorFor(RelayedConnection connection) {
        return switch (connection.wire()) {
            case V0_3 -> new Translator03(context, connection, route);
            case V0_4 -> {
                context.nodes().greeted04(route, handshake.slot());
                yield new Translator04(context, connection);
            }
        };
    }

    private void endIfUnknown() {
        if (handshake.isUnknown() && !isEnded) {
            context.log()
                    .line(
                            "{}: the connection is passed on but not shown, because it speaks neither wire 0.3 nor 0.4;"
                                    + " if it uses TLS, give the relay --tls-certificate, and --tls or --tls-ca",
                            client);
            end();
        }
    }

    /** Stops reporting, and passes on an incomplete last reply. Later bytes are passed on without being read. */
    void end() {
        if (isEnded) {
            return;
        }
        isEnded = true;
        ownReplies.discard();
        output.write(replies.takeIncomplete());
        if (opened != null) {
            opened.translator().close();
            context.listener().closed(opened.connection(), context.nanoTime().getAsLong());
        }
    }
}
