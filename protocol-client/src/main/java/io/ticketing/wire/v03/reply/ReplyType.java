package io.ticketing.wire.v03.reply;

import io.ticketing.protocol.Field;
import io.ticketing.wire.FrameType;
import java.util.List;

/** The types of replies on wire protocol 0.3, with their opcodes and fields. See {@code docs/wire.md}. */
public enum ReplyType implements FrameType {
    GRANTED('A', Field.TOKEN, Field.OWNER, Field.KEY),
    TIMED_OUT('T', Field.OWNER, Field.KEY),
    BUSY('B', Field.OWNER, Field.KEY),
    RELEASED('R', Field.TOKEN, Field.KEY),
    NOT_CURRENT('N', Field.TOKEN, Field.KEY),
    MOVED('M', Field.REST),
    LEADER_CHANGED('L', Field.REST),
    ERROR('E', Field.REST),
    KEEP_ALIVE('\n'),
    /** Represents a frame that the client could not decode. A server never sends this type. */
    SKIPPED(-1);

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
}
