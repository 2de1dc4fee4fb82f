package io.ticketing.wire;

import io.ticketing.protocol.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A row of a wire's table of requests or replies: the one place where an opcode stands. Code tells messages apart by a switch
 * expression over their type, so that the compiler names each place that a new row concerns, on Java 17 too.
 */
public interface FrameType {
    /** The frame's first byte, 0..255; negative for a row that no frame has. */
    int opcode();

    /** What follows the opcode (0.3) or the header (0.4), in order, without the closing LF of 0.3. */
    List<Field> fields();

    /** The bytes of the fields that have a fixed length. */
    default int fixedBytes() {
        int sum = 0;
        for (Field field : fields()) {
            sum += field.bytes();
        }
        return sum;
    }

    /** The row of this table with this opcode, or null when there is none. */
    static <T extends FrameType> @Nullable T find(T[] table, byte opcode) {
        for (T type : table) {
            if (type.opcode() == Byte.toUnsignedInt(opcode)) {
                return type;
            }
        }
        return null;
    }
}
