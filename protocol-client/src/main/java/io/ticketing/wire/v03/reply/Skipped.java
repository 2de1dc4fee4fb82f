package io.ticketing.wire.v03.reply;

/**
 * A frame that clients skip, because its opcode is unknown, its text is over 192 bytes, or its key is invalid. See
 * {@code docs/wire.md}.
 *
 * @param opcode the frame's first byte
 */
public record Skipped(byte opcode) implements Reply {
    @Override
    public ReplyType type() {
        return ReplyType.SKIPPED;
    }
}
