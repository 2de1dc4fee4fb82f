package io.ticketing.wire.v04.reply;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Why a request was declined. Source: {@code docs/wire.md}, wire 0.4, codes. */
public enum ErrorCode {
    /** A key breaks a rule. Answers any request. */
    BAD_KEY(1),
    /** The lease is not 1..250 s. Answers acquires. */
    BAD_LEASE(2),
    /** The node does not serve. Answers any request. */
    NOT_ACTIVE(3),
    /** The cluster has no leader. Answers any request. */
    NO_LEADER(4),
    /** The set is not 2..16 different keys in byte order. Answers requests with a set. */
    BAD_KEY_SET(5),
    /** The token belongs to another set of keys. Answers releases. */
    GROUP_MISMATCH(6),
    /** The token is 0. Answers releases. */
    BAD_TOKEN(7);

    private final int code;

    ErrorCode(int code) {
        this.code = code;
    }

    /** As it stands on the wire, 1..7. */
    public int code() {
        return code;
    }

    /** The one with this code, or null when there is none. */
    public static @Nullable ErrorCode of(int code) {
        return Arrays.stream(values())
                .filter(known -> known.code == code)
                .findFirst()
                .orElse(null);
    }
}
