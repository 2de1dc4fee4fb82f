package io.ticketing.wire.v04.reply;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.Field;
import io.ticketing.wire.FrameType;
import io.ticketing.wire.ProtocolException;
import java.util.List;

/**
 * The types of replies on wire protocol 0.4, with their opcodes and fields. Apart from the request id, a reply carries
 * at most one number, which is called its value here. See {@code docs/wire.md}.
 */
public enum ReplyType implements FrameType {
    GRANTED('A', Field.REQUEST_ID, Field.TOKEN),
    SET_GRANTED('S', Field.REQUEST_ID, Field.TOKEN),
    RELEASED('R', Field.REQUEST_ID),
    SET_RELEASED('G', Field.REQUEST_ID),
    NOT_CURRENT('N', Field.REQUEST_ID),
    TIMED_OUT('T', Field.REQUEST_ID),
    BUSY('B', Field.REQUEST_ID),
    INDETERMINATE('I', Field.REQUEST_ID),
    MOVED('M', Field.REQUEST_ID, Field.SLOT),
    ERROR('E', Field.REQUEST_ID, Field.CODE),
    LEADER_CHANGED('L', Field.SLOT);

    private final int opcode;
    private final int fixedBytes;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<Field> fields;

    ReplyType(int opcode, Field... fields) {
        this.opcode = opcode;
        this.fields = List.of(fields);
        this.fixedBytes = FrameType.super.fixedBytes();
    }

    @Override
    public int opcode() {
        return opcode;
    }

    @Override
    public List<Field> fields() {
        return fields;
    }

    @Override
    public int fixedBytes() {
        return fixedBytes;
    }

    /**
     * Creates a reply of this type. An argument that this type does not carry is ignored.
     *
     * @throws ProtocolException if the type is {@code ERROR} and the value is not a known error code
     */
    public Reply reply(long requestId, long value) {
        return switch (this) {
            case GRANTED -> new Granted(requestId, value);
            case SET_GRANTED -> new SetGranted(requestId, value);
            case RELEASED -> new Released(requestId);
            case SET_RELEASED -> new SetReleased(requestId);
            case NOT_CURRENT -> new NotCurrent(requestId);
            case TIMED_OUT -> new TimedOut(requestId);
            case BUSY -> new Busy(requestId);
            case INDETERMINATE -> new Indeterminate(requestId);
            case MOVED -> new Moved(requestId, (int) value);
            case ERROR -> new ErrorReply(requestId, errorCode((int) value));
            case LEADER_CHANGED -> new LeaderChanged((int) value);
        };
    }

    /**
     * Returns the number that the reply carries besides its request id: a fencing token, the leader's index or an error
     * code. Returns 0 if there is none.
     */
    public static long valueIn(Reply reply) {
        return switch (reply.type()) {
            case GRANTED -> ((Granted) reply).fencingToken();
            case SET_GRANTED -> ((SetGranted) reply).fencingToken();
            case MOVED -> ((Moved) reply).leaderSlot();
            case ERROR -> ((ErrorReply) reply).code().code();
            case LEADER_CHANGED -> ((LeaderChanged) reply).leaderSlot();
            case RELEASED, SET_RELEASED, NOT_CURRENT, TIMED_OUT, BUSY, INDETERMINATE -> 0;
        };
    }

    private static ErrorCode errorCode(int number) {
        ErrorCode code = ErrorCode.of(number);
        if (code == null) {
            throw new ProtocolException(Problem.of("wire.code", number));
        }
        return code;
    }
}
