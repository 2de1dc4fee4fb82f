package io.ticketing.server.journal;

import com.google.protobuf.ByteString;
import io.netty.channel.Channel;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalInfo;
import io.ticketing.observer.proto.JournalReceipt;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.ReadJournal;
import io.ticketing.observer.proto.WriteJournal;
import io.ticketing.server.net.Ports;
import java.security.SecureRandom;
import java.util.function.Supplier;

/** The journal's part of one observer's connection. Use it only on that connection's thread. */
public final class JournalConnection {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int CHALLENGE_BYTES = 16;

    /** With this many writes unanswered, the connection is not read, which bounds what a writer can queue. */
    private static final int MAX_UNANSWERED = 2;

    private final JournalService journal;
    private final Channel channel;
    private final Supplier<Clock> clock;
    private final ByteString challenge;
    private boolean hasAsked;
    private boolean hasWritten;
    private volatile boolean hasRecent;
    private int unanswered;

    public JournalConnection(JournalService journal, Channel channel, Supplier<Clock> clock) {
        this.journal = journal;
        this.channel = channel;
        this.clock = clock;
        byte[] random = new byte[CHALLENGE_BYTES];
        RANDOM.nextBytes(random);
        this.challenge = ByteString.copyFrom(random);
    }

    public JournalInfo info() {
        return journal.info().setChallenge(challenge).build();
    }

    public boolean hasAsked() {
        return hasAsked;
    }

    /** Returns whether the observer has asked for the journal, and its first depth is still to be sent. */
    public boolean lacksRecent() {
        return hasAsked && !hasRecent;
    }

    public void read(ReadJournal wanted) {
        hasAsked = true;
        // A depth that a later release adds can only be a deeper one.
        JournalDepth depth = wanted.getDepth() == JournalDepth.UNRECOGNIZED
                ? JournalDepth.JOURNAL_DEPTH_EVERYTHING
                : wanted.getDepth();
        journal.read(channel, clock, depth, () -> hasRecent = true);
    }

    public void write(WriteJournal write) {
        if (!hasWritten) {
            hasWritten = true;
            var _ = channel.closeFuture().addListener(_ -> journal.leave(challenge));
        }
        countUnanswered(1);
        journal.write(write, Ports.remoteOf(channel).host(), challenge, this::answer);
    }

    /** Runs on the journal's thread, and its listener on the connection's. */
    private void answer(JournalReceipt receipt) {
        var _ = channel.writeAndFlush(
                        ObserverReply.newBuilder().setReceipt(receipt).build())
                .addListener(_ -> countUnanswered(-1));
    }

    private void countUnanswered(int change) {
        unanswered += change;
        channel.config().setAutoRead(unanswered < MAX_UNANSWERED);
    }
}
