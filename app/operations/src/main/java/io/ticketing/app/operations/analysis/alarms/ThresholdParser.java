package io.ticketing.app.operations.analysis.alarms;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the text form of a threshold. See {@code docs/thresholds.md}. A part that cannot be read counts as 0, and only
 * the first error is reported.
 */
public final class ThresholdParser {
    /** A comma-separated list with an example of each kind of threshold. */
    public static final String EXAMPLES =
            "waiters>10, wait>5s, busy-rate>1%, timeout-rate>1/s, expiries>3/min, leader-changes>1/10min, node-down";

    private static final String NUMBER = "\\d{1,2}([.,]\\d{1,6})?(?=\\s*%)|\\d{1,7}([.,]\\d{1,6})?(?!\\s*%|[\\d.,])";

    /** Matches only the extent of a duration. {@link ThresholdDurations} checks whether it is valid. */
    private static final String DURATION = "(\\h*[\\d.,]+\\h*\\p{L}+){1,5}";

    private static final String OVER = "over";

    private final String text;
    private int at;
    private Reading.@Nullable Unreadable error;

    private ThresholdParser(String text) {
        this.text = text;
    }

    /** The result of parsing. */
    public sealed interface Reading {
        /** The text is a valid threshold. */
        record Valid(Threshold threshold) implements Reading {}

        /**
         * The text has a syntax error.
         *
         * @param sentence an English message with the position of the error and examples of valid thresholds
         * @param character the position of the error, starting at 1
         * @param expected what was expected at that position
         */
        record Unreadable(String sentence, int character, ExpectedInput expected) implements Reading {}
    }

    /** Parses a threshold. Spaces between its parts are ignored. */
    public static Reading read(String text) {
        return new ThresholdParser(text).read();
    }

    private Reading read() {
        skipBlanks();
        String name = peek("[^>\\s]*").orElse("");
        int character = at + 1;
        at += name.length();
        return switch (name) {
            case "waiters" -> end(new Threshold.Waiters(count()));
            case "wait" -> end(new Threshold.WaitTime(waitNanos()));
            case "busy-rate" -> end(rate(RefusalKind.BUSY));
            case "timeout-rate" -> end(rate(RefusalKind.TIMED_OUT));
            case "expiries" -> end(new Threshold.Expiries(count(), perNanos()));
            case "leader-changes" -> end(new Threshold.LeaderChanges(count(), perNanos()));
            case "node-down" -> end(new Threshold.NodeDown());
            default ->
                unreadable(
                        "\"" + name + "\" at character " + character + " is not the name of a threshold",
                        character,
                        ExpectedInput.NAME);
        };
    }

    private Reading end(Threshold threshold) {
        expect("\\z", ExpectedInput.END);
        return error == null ? new Reading.Valid(threshold) : error;
    }

    private int count() {
        expect(">", ExpectedInput.ABOVE);
        return take("\\d{1,7}", ExpectedInput.COUNT, Optional::of)
                .map(Integer::parseInt)
                .orElse(0);
    }

    private long waitNanos() {
        expect(">", ExpectedInput.ABOVE);
        return take(DURATION, ExpectedInput.WAIT, wait -> nanos(wait, Duration.ZERO, Duration.ofHours(24)))
                .orElse(0L);
    }

    private long perNanos() {
        expect("/", ExpectedInput.PER);
        return take(DURATION + "|\\p{L}+", ExpectedInput.WINDOW, ThresholdParser::windowNanos)
                .orElse(0L);
    }

    private Threshold rate(RefusalKind refusal) {
        expect(">", ExpectedInput.ABOVE);
        double limit =
                take(NUMBER, ExpectedInput.NUMBER, ThresholdParser::number).orElse(0.0);
        return take("%|/s", ExpectedInput.RATE_UNIT, Optional::of).orElse("").equals("%")
                ? new Threshold.Share(refusal, limit, overNanos(Threshold.Share.DEFAULT_WINDOW_NANOS))
                : new Threshold.Rate(refusal, limit, overNanos(Threshold.Rate.DEFAULT_WINDOW_NANOS));
    }

    private long overNanos(long usualNanos) {
        skipBlanks();
        if (peek(OVER + DURATION).isEmpty()) {
            expect("\\z", ExpectedInput.OVER_OR_END);
            return usualNanos;
        }
        Function<String, Optional<Long>> window =
                over -> windowNanos(over.substring(OVER.length()).strip());
        return take(OVER + DURATION, ExpectedInput.OVER, window).orElse(0L);
    }

    /** Rejects a number such as 1,000, which means a thousand in some languages and one in others. */
    private static Optional<Double> number(String token) {
        return token.matches("[1-9]\\d{0,2},\\d{3}")
                ? Optional.empty()
                : Optional.of(Double.parseDouble(token.replace(',', '.')));
    }

    private static Optional<Long> windowNanos(String token) {
        return nanos(token, Duration.ofSeconds(1), Duration.ofHours(1));
    }

    private static Optional<Long> nanos(String token, Duration min, Duration max) {
        return ThresholdDurations.read(token)
                .filter(duration -> duration.compareTo(min) >= 0 && duration.compareTo(max) <= 0)
                .map(Duration::toNanos);
    }

    private void expect(String regex, ExpectedInput expected) {
        var _ = take(regex, expected, Optional::of);
    }

    /** Returns the value of the next token and moves past it, or else notes what was expected here. */
    private <T> Optional<T> take(String regex, ExpectedInput expected, Function<String, Optional<T>> valueOf) {
        skipBlanks();
        Optional<String> token = peek(regex);
        Optional<T> value = token.flatMap(valueOf);
        if (value.isPresent()) {
            at += token.orElseThrow().length();
        } else if (error == null) {
            String found = peek("\\S+").map(rest -> "\"" + rest + "\"").orElse("the end of the text");
            error = unreadable(
                    "expected " + expected.description() + " at character " + (at + 1) + ", but found " + found,
                    at + 1,
                    expected);
        }
        return value;
    }

    private Reading.Unreadable unreadable(String why, int character, ExpectedInput expected) {
        String sentence = "\"" + text + "\": " + why + ". Examples of valid thresholds: " + EXAMPLES + ".";
        return new Reading.Unreadable(sentence, character, expected);
    }

    private void skipBlanks() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
    }

    private Optional<String> peek(String regex) {
        Matcher matcher = Pattern.compile(regex).matcher(text).region(at, text.length());
        return matcher.lookingAt() ? Optional.of(matcher.group()) : Optional.empty();
    }
}
