package io.ticketing.app.words;

import java.util.OptionalLong;

/** A fencing token or an owner as people type it. */
public final class UnsignedText {
    private UnsignedText() {}

    /** 64 bits, unsigned, in decimal or in hex behind 0x; empty if it is no such number. */
    public static OptionalLong read(String text) {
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
