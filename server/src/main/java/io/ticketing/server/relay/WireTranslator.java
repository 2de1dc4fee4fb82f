package io.ticketing.server.relay;

import io.netty.buffer.ByteBuf;
import io.ticketing.wire.WireReader;
import org.jspecify.annotations.Nullable;

/** Translates the messages of one connection from its wire to the relay's values, and matches replies to requests. */
interface WireTranslator {
    WireReader requestReader();

    WireReader replyReader();

    /** Translates a message of the request reader, or returns null if there is nothing to report. */
    @Nullable
    RelayedRequest request(Object message, long nowNanos);

    /** Remembers a translated request until its reply, or returns false if the relay already remembers too many. */
    boolean remember(Object message, RelayedRequest request);

    /** Returns the frame that answers the message of an acquire with {@code TIMED_OUT} or {@code BUSY}. */
    ByteBuf refusal(Object message, RelayedReply.Outcome outcome);

    /** Translates a message of the reply reader, or returns null if there is nothing to report. */
    @Nullable
    RelayedReply reply(Object message, long nowNanos);

    /** Returns the frame that the client gets in place of this reply, or null if it gets the original bytes. */
    @Nullable
    ByteBuf replacement(Object message);

    boolean hasUnanswered();

    /** Forgets the unanswered requests. */
    void close();
}
