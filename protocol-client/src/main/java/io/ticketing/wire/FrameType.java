package io.ticketing.wire;

import io.ticketing.protocol.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A type of request or reply in one version of the wire protocol. The enums that implement this interface are the only
 * place where opcodes are defined. Code distinguishes messages with a switch expression over their type, so that the
 * compiler finds every place that a new type affects, even on Java 17.
 */
public interface FrameType {
    /** Returns the frame's first byte, from 0 to 255, or a negative number for a type that is never sent. */
    int opcode();

    /**
     * Returns the fields that follow the opcode (wire protocol 0.3) or the header (wire protocol 0.4), in order. The
     * closing LF of wire protocol 0.3 is not included.
     */
    List<Field> fields();

    /** Returns the total size in bytes of the fields that have a fixed length. */
    default int fixedBytes() {
        int sum = 0;
        for (Field field : fields()) {
            sum += field.bytes();
        }
        return sum;
    }

    /** Returns the type in the table that has this opcode, or null if there is none. */
    static <T extends FrameType> @Nullable T find(T[] table, byte opcode) {
        for (T type : table) {
            if (type.opcode() == Byte.toUnsignedInt(opcode)) {
                return type;
            }
        }
        return null;
    }
}
