package io.ticketing.history;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.KeyText;
import java.util.Locale;
import java.util.stream.Collectors;

/** Operations as lines to read. */
public final class OperationText {
    private OperationText() {}

    /** One line; instants in seconds since the origin. */
    public static String line(Operation operation, long originNanos) {
        return String.format(
                Locale.ROOT,
                "%14s .. %-14s %s: %s -> %s",
                seconds(operation.callNanos() - originNanos),
                operation.returnNanos() == Operation.OPEN ? "never" : seconds(operation.returnNanos() - originNanos),
                KeyText.escaped(operation.client()),
                words(operation.request()),
                words(operation.outcome()));
    }

    private static String words(Request request) {
        if (request instanceof Request.Acquire acquire) {
            return "acquire " + words(acquire.keys()) + " (owner " + Long.toUnsignedString(acquire.owner()) + ", wait "
                    + seconds(acquire.waitNanos()) + ", lease " + seconds(acquire.leaseNanos()) + ")";
        }
        Request.Release release = (Request.Release) request;
        return "release " + words(release.keys()) + " with token " + token(release.fencingToken());
    }

    private static String words(Outcome outcome) {
        return switch (outcome.type()) {
            case GRANTED -> "granted, token " + token(((Outcome.Granted) outcome).fencingToken());
            case TIMED_OUT -> "timed out";
            case BUSY -> "busy";
            case RELEASED -> "released";
            case NOT_CURRENT -> "not current";
            case NOTHING_DONE -> "not carried out";
            case UNKNOWN -> "unknown";
        };
    }

    static String words(KeySet keys) {
        return keys.keys().stream().map(Key::toString).collect(Collectors.joining(" + "));
    }

    static String token(long token) {
        return Long.toUnsignedString(token);
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%d.%06d s", nanos / 1_000_000_000, nanos / 1_000 % 1_000_000);
    }
}
