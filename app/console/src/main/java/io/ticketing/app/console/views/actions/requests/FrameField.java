package io.ticketing.app.console.views.actions.requests;

import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.state.RequestEntry.Frame;
import io.ticketing.client.FrameLayout;
import io.ticketing.protocol.Field;
import io.ticketing.protocol.KeyText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * One field of a protocol frame, with its bytes and their meaning, as {@code docs/wire.md} specifies. Bytes that do not
 * fit the layout form a final field called "rest", so that no byte is omitted.
 *
 * @param bytes the field's bytes, which must not be modified
 */
@SuppressWarnings("ArrayRecordComponent")
record FrameField(Field name, byte[] bytes) {
    /** Splits a frame into its fields, in order. */
    static List<FrameField> of(Frame frame) {
        return cut(frame.bytes(), FrameLayout.of(frame.wire(), frame.sent(), frame.bytes()));
    }

    private static List<FrameField> cut(byte[] bytes, List<Field> layout) {
        int fixed = layout.stream().mapToInt(Field::bytes).sum();
        List<FrameField> fields = new ArrayList<>();
        int at = 0;
        for (Field name : layout) {
            int length = name.bytes() == 0 ? bytes.length - fixed : name.bytes();
            if (length < 0 || at + length > bytes.length) {
                break;
            }
            fields.add(new FrameField(name, Arrays.copyOfRange(bytes, at, at + length)));
            at += length;
        }
        if (at < bytes.length) {
            fields.add(new FrameField(Field.REST, Arrays.copyOfRange(bytes, at, bytes.length)));
        }
        return List.copyOf(fields);
    }

    String hex() {
        return Formats.hex(bytes);
    }

    /**
     * Decodes the bytes as an unsigned number, a letter or a key. Returns an empty string for a field without a value.
     */
    String value() {
        return switch (name) {
            case LF, REST -> "";
            case OPCODE, KEY -> KeyText.escaped(new String(bytes, StandardCharsets.UTF_8));
            case LENGTH, REQUEST_ID, WAIT, LEASE, SHORT_WAIT, SHORT_LEASE, OWNER, TOKEN, SLOT, CODE ->
                Formats.unsigned(number());
        };
    }

    private long number() {
        long number = 0;
        for (byte b : bytes) {
            number = (number << 8) | (b & 0xFF);
        }
        return number;
    }
}
