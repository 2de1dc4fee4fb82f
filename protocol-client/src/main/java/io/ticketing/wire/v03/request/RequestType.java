package io.ticketing.wire.v03.request;

import io.ticketing.protocol.Field;
import io.ticketing.wire.FrameType;
import java.util.List;

/** The types of requests on wire protocol 0.3, with their opcodes and fields. See {@code docs/wire.md}. */
public enum RequestType implements FrameType {
    ACQUIRE('A', Field.WAIT, Field.LEASE, Field.OWNER, Field.KEY),
    RELEASE('R', Field.TOKEN, Field.KEY);

    private final int opcode;
    private final int fixedBytes;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<Field> fields;

    RequestType(int opcode, Field... fields) {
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
