package io.ticketing.app.operations.platform.words;

import java.util.OptionalLong;

/** Parses a fencing token or a lock owner's id that a user has typed. */
public final class UnsignedText {
    private UnsignedText() {}

    /**
     * Parses an unsigned 64-bit number in decimal, or in hex with the prefix 0x. Returns empty if the text is not such
     * a number.
     */
    public static OptionalLong parse(String text) {
        String typed = text.strip();
        boolean isHex = typed.matches("0[xX]\\p{XDigit}+");
        try {
            return OptionalLong.of(
                    isHex ? Long.parseUnsignedLong(typed.substring(2), 16) : Long.parseUnsignedLong(typed));
        } catch (NumberFormatException none) {
            return OptionalLong.empty();
        }
    }
}
