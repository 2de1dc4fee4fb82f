package io.ticketing.wire.v04.reply;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The reasons why a server declines a request on wire protocol 0.4. See {@code docs/wire.md}. */
public enum ErrorCode {
    /** A key is invalid. Any request can get this error. */
    BAD_KEY(1),
    /** The lease is not between 1 and 250 seconds. Only an acquire can get this error. */
    BAD_LEASE(2),
    /** The node is not serving requests. Any request can get this error. */
    NOT_ACTIVE(3),
    /** The cluster has no leader. Any request can get this error. */
    NO_LEADER(4),
    /** The set does not consist of 2 to 16 distinct keys in byte order. Only a request for a set can get this error. */
    BAD_KEY_SET(5),
    /** The token belongs to a different set of keys. Only a release can get this error. */
    GROUP_MISMATCH(6),
    /** The token is 0. Only a release can get this error. */
    BAD_TOKEN(7);

    private final int code;

    ErrorCode(int code) {
        this.code = code;
    }

    /** Returns the number that is sent on the wire, from 1 to 7. */
    public int code() {
        return code;
    }

    /** Returns the constant with this number, or null if there is none. */
    public static @Nullable ErrorCode of(int code) {
        return Arrays.stream(values())
                .filter(known -> known.code == code)
                .findFirst()
                .orElse(null);
    }
}
