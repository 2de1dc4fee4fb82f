package io.ticketing.server.raft;

import io.ticketing.server.replica.GrantTimes;
import java.nio.ByteBuffer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * The status that a node reports to its peers in addition to Ratis' own. Later releases may append fields to its
 * encoding.
 *
 * @param isVoter whether the node may vote; see {@link VoterAdmissionPolicy}
 * @param flushNanos the flush latency of its disk, or {@link Long#MAX_VALUE} for an older release that does not report
 *     it
 * @param leaderlessTerm the term whose leader it has found to be gone, or {@link #NO_TERM}; see {@link EarlyElection}.
 *     Releases up to 0.3.0 exchange only a flag, which says this of the node's own term
 * @param isStopping whether it is about to stop; see {@link LeadershipTransfer}
 * @param format see {@link FormatUpgrade}
 * @param silenceNanos see {@link LeaderSilences#expectedNanos}; 0 for an older release
 * @param observerPort the port at which it can be observed; 0 if it is unknown, as for an older release
 */
record NodeReport(
        long term,
        boolean isVoter,
        long flushNanos,
        GrantTimes grantTimes,
        long leaderlessTerm,
        boolean isStopping,
        FormatStatus format,
        long silenceNanos,
        int observerPort) {
    static final long NO_TERM = -1;

    ByteString toBytes(long nowNanos) {
        byte[] ages = grantTimes.toAges(nowNanos);
        return ByteString.copyFrom(
                ByteBuffer.allocate(4 * Long.BYTES + 1 + Integer.BYTES + ages.length + 5 + Short.BYTES)
                        .putLong(term)
                        .put((byte) (isVoter ? 1 : 0))
                        .putLong(flushNanos)
                        .putInt(ages.length)
                        .put(ages)
                        .put((byte) (leaderlessTerm >= term ? 1 : 0))
                        .put((byte) (isStopping ? 1 : 0))
                        .putLong(leaderlessTerm)
                        .put((byte) format.used())
                        .put((byte) format.readable())
                        .put((byte) (format.isKept() ? 1 : 0))
                        .putLong(silenceNanos)
                        .putShort((short) observerPort)
                        .flip());
    }

    static NodeReport of(ByteString bytes, long nowNanos) {
        ByteBuffer in = bytes.asReadOnlyByteBuffer();
        long term = in.getLong();
        boolean votes = in.get() != 0;
        long flushNanos = in.getLong();
        int length = in.getInt();
        GrantTimes grantTimes = GrantTimes.ofAges(in.slice(in.position(), length), nowNanos);
        in.position(in.position() + length);
        long flaggedTerm = in.hasRemaining() && in.get() != 0 ? term : NO_TERM;
        boolean isStopping = in.hasRemaining() && in.get() != 0;
        long leaderlessTerm = in.hasRemaining() ? in.getLong() : flaggedTerm;
        FormatStatus format =
                in.hasRemaining() ? new FormatStatus(in.get(), in.get(), in.get() != 0) : FormatStatus.UNREPORTED;
        long silenceNanos = in.hasRemaining() ? in.getLong() : 0;
        int observerPort = in.hasRemaining() ? Short.toUnsignedInt(in.getShort()) : 0;
        return new NodeReport(
                term, votes, flushNanos, grantTimes, leaderlessTerm, isStopping, format, silenceNanos, observerPort);
    }
}
