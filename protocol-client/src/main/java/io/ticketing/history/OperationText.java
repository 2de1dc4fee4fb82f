package io.ticketing.history;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.KeyText;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats operations as lines of text for reports. */
public final class OperationText {
    private OperationText() {}

    /** Formats the operation as one line in English, with times in seconds since {@code originNanos}. */
    public static String line(Operation operation, long originNanos) {
        return line(operation, originNanos, Locale.ROOT);
    }

    /** Formats the operation as one line, in German for a German locale and otherwise in English. */
    public static String line(Operation operation, long originNanos, Locale language) {
        Problem returned = operation.returnNanos() == Operation.OPEN
                ? Problem.of("operation.never")
                : seconds(operation.returnNanos() - originNanos);
        return String.format(
                Locale.ROOT,
                "%14s .. %-14s %s: %s -> %s",
                seconds(operation.callNanos() - originNanos).in(language),
                returned.in(language),
                KeyText.escaped(operation.client()),
                describe(operation.request()).in(language),
                describe(operation.outcome()).in(language));
    }

    private static Problem describe(Request request) {
        if (request instanceof Request.Acquire acquire) {
            return Problem.of(
                    "operation.acquire",
                    describe(acquire.keys()),
                    Long.toUnsignedString(acquire.owner()),
                    seconds(acquire.waitNanos()),
                    seconds(acquire.leaseNanos()));
        }
        Request.Release release = (Request.Release) request;
        return Problem.of("operation.release", describe(release.keys()), token(release.fencingToken()));
    }

    private static Problem describe(Outcome outcome) {
        return switch (outcome.type()) {
            case GRANTED -> Problem.of("operation.granted", token(((Outcome.Granted) outcome).fencingToken()));
            case TIMED_OUT -> Problem.of("operation.timedout");
            case BUSY -> Problem.of("operation.busy");
            case RELEASED -> Problem.of("operation.released");
            case NOT_CURRENT -> Problem.of("operation.notcurrent");
            case NOTHING_DONE -> Problem.of("operation.notdone");
            case UNKNOWN -> Problem.of("operation.unknown");
        };
    }

    static String describe(KeySet keys) {
        return keys.keys().stream().map(Key::toString).collect(Collectors.joining(" + "));
    }

    static String token(long token) {
        return Long.toUnsignedString(token);
    }

    private static Problem seconds(long nanos) {
        return Problem.of(
                "operation.seconds",
                nanos / 1_000_000_000,
                String.format(Locale.ROOT, "%06d", nanos / 1_000 % 1_000_000));
    }
}
