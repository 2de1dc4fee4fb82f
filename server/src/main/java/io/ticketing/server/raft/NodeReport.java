package io.ticketing.server.raft;

import io.ticketing.server.auth.MonitorPass;
import io.ticketing.server.auth.MonitorToken;
import io.ticketing.server.replica.GrantTimes;
import io.ticketing.server.replica.LogFormat;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * The status that a node reports to its peers in addition to Ratis' own. Later releases may append fields to its
 * encoding.
 *
 * @param isVoter whether the node may vote; see {@link VoterAdmissionPolicy}
 * @param flushNanos the flush latency of its disk
 * @param leaderlessTerm the term whose leader it has found to be gone, or {@link #NO_TERM}; see {@link EarlyElection}
 * @param isStopping whether it is about to stop; see {@link LeadershipTransfer}
 * @param silenceNanos see {@link LeaderSilences#expectedNanos}
 * @param observerPort the port at which it can be observed; 0 if it is unknown, as for a node of 0.6.0
 * @param pass what the built-in monitors of the other nodes and of this one need to work with each other
 */
record NodeReport(
        long term,
        boolean isVoter,
        long flushNanos,
        GrantTimes grantTimes,
        long leaderlessTerm,
        boolean isStopping,
        long silenceNanos,
        int observerPort,
        MonitorPass pass) {
    static final long NO_TERM = -1;

    /** Nodes of 0.6.0 read from these bytes that the log has format 2, and may keep it. */
    private static final byte[] FORMAT = {LogFormat.WITH_GRANTEES, LogFormat.NEWEST, 0};

    /** The length of what follows the grant times in a report of 0.6.0. Every earlier version sends less. */
    private static final int TAIL_BYTES = 2 + Long.BYTES + FORMAT.length + Long.BYTES;

    /** Returns a report that says only that the node takes part in this term. */
    static NodeReport ofVoterIn(long term) {
        return new NodeReport(term, true, Long.MAX_VALUE, GrantTimes.NONE, NO_TERM, false, 0, 0, MonitorPass.NONE);
    }

    ByteString toBytes(long nowNanos) {
        byte[] ages = grantTimes.toAges(nowNanos);
        byte[] token = withLength(pass.token().text());
        byte[] certificate = withLength(pass.certificate());
        return ByteString.copyFrom(ByteBuffer.allocate(2 * Long.BYTES
                        + 1
                        + Integer.BYTES
                        + ages.length
                        + TAIL_BYTES
                        + Short.BYTES
                        + token.length
                        + certificate.length)
                .putLong(term)
                .put((byte) (isVoter ? 1 : 0))
                .putLong(flushNanos)
                .putInt(ages.length)
                .put(ages)
                // This byte is no longer used.
                .put((byte) 0)
                .put((byte) (isStopping ? 1 : 0))
                .putLong(leaderlessTerm)
                .put(FORMAT)
                .putLong(silenceNanos)
                .putShort((short) observerPort)
                .put(token)
                .put(certificate)
                .flip());
    }

    private static byte[] withLength(String shortText) {
        return ((char) shortText.length() + shortText).getBytes(StandardCharsets.ISO_8859_1);
    }

    private static String textIn(ByteBuffer in) {
        byte[] text = new byte[in.hasRemaining() ? Byte.toUnsignedInt(in.get()) : 0];
        in.get(text);
        return new String(text, StandardCharsets.ISO_8859_1);
    }

    /** Returns the report, or empty if its node runs a version before 0.6.0. */
    static Optional<NodeReport> of(ByteString bytes, long nowNanos) {
        if (bytes.isEmpty()) {
            return Optional.empty();
        }
        ByteBuffer in = bytes.asReadOnlyByteBuffer();
        long term = in.getLong();
        boolean votes = in.get() != 0;
        long flushNanos = in.getLong();
        int length = in.getInt();
        GrantTimes grantTimes = GrantTimes.ofAges(in.slice(in.position(), length), nowNanos);
        in.position(in.position() + length);
        if (in.remaining() < TAIL_BYTES) {
            return Optional.empty();
        }
        in.position(in.position() + 1);
        boolean isStopping = in.get() != 0;
        long leaderlessTerm = in.getLong();
        in.position(in.position() + FORMAT.length);
        long silenceNanos = in.getLong();
        int observerPort = in.hasRemaining() ? Short.toUnsignedInt(in.getShort()) : 0;
        MonitorPass pass = new MonitorPass(new MonitorToken(textIn(in)), textIn(in));
        return Optional.of(new NodeReport(
                term, votes, flushNanos, grantTimes, leaderlessTerm, isStopping, silenceNanos, observerPort, pass));
    }
}
