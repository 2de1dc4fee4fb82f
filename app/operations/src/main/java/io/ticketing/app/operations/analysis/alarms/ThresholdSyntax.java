package io.ticketing.app.operations.analysis.alarms;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The syntax of each kind of threshold: its name and the tokens that follow the name. */
@SuppressWarnings("ImmutableEnumChecker") // The lists are unmodifiable, and the functions are stateless.
enum ThresholdSyntax {
    WAITERS(
            "waiters",
            "waiters>10",
            List.of(SyntaxPart.ABOVE, SyntaxPart.COUNT),
            parts -> new Threshold.Waiters(Integer.parseInt(parts.get(1)))),
    WAIT(
            "wait",
            "wait>5s",
            List.of(SyntaxPart.ABOVE, SyntaxPart.WAIT),
            parts -> new Threshold.WaitTime(ThresholdDurations.nanos(parts.get(1)))),
    BUSY_RATE("busy-rate", "busy-rate>1%", Shape.RATE, parts -> rate(RefusalKind.BUSY, parts)),
    TIMEOUT_RATE("timeout-rate", "timeout-rate>1/s", Shape.RATE, parts -> rate(RefusalKind.TIMED_OUT, parts)),
    EXPIRIES(
            "expiries",
            "expiries>3/min",
            Shape.COUNT,
            parts -> new Threshold.Expiries(Integer.parseInt(parts.get(1)), ThresholdDurations.nanos(parts.get(3)))),
    LEADER_CHANGES(
            "leader-changes",
            "leader-changes>1/10min",
            Shape.COUNT,
            parts -> new Threshold.LeaderChanges(
                    Integer.parseInt(parts.get(1)), ThresholdDurations.nanos(parts.get(3)))),
    NODE_DOWN("node-down", "node-down", List.of(), _ -> new Threshold.NodeDown());

    /** Sequences of tokens that several kinds of threshold share. */
    private static final class Shape {
        static final List<SyntaxPart> RATE =
                List.of(SyntaxPart.ABOVE, SyntaxPart.NUMBER, SyntaxPart.RATE_UNIT, SyntaxPart.OVER);
        static final List<SyntaxPart> COUNT =
                List.of(SyntaxPart.ABOVE, SyntaxPart.COUNT, SyntaxPart.PER, SyntaxPart.WINDOW);
    }

    private final String title;
    private final String example;
    private final List<SyntaxPart> parts;
    private final Function<List<String>, Threshold> maker;

    ThresholdSyntax(String title, String example, List<SyntaxPart> parts, Function<List<String>, Threshold> maker) {
        this.title = title;
        this.example = example;
        this.parts = parts;
        this.maker = maker;
    }

    static Optional<ThresholdSyntax> named(String name) {
        return Arrays.stream(values()).filter(form -> form.title.equals(name)).findFirst();
    }

    static String examples() {
        return Arrays.stream(values()).map(form -> form.example).collect(Collectors.joining(", "));
    }

    List<SyntaxPart> parts() {
        return parts;
    }

    /** Returns what the parser should report as expected if more text follows the threshold's last token. */
    ExpectedInput expectedAtEnd(List<String> texts) {
        boolean couldGoOn = parts.contains(SyntaxPart.OVER) && texts.getLast().isEmpty();
        return couldGoOn ? ExpectedInput.OVER_OR_END : ExpectedInput.END;
    }

    /** Creates the threshold from the text of each of its tokens. */
    Threshold make(List<String> texts) {
        return maker.apply(texts);
    }

    private static Threshold rate(RefusalKind refusal, List<String> parts) {
        double limit = Double.parseDouble(parts.get(1).replace(',', '.'));
        String over = parts.get(3);
        return "%".equals(parts.get(2))
                ? new Threshold.Share(refusal, limit, window(over, Threshold.Share.DEFAULT_WINDOW_NANOS))
                : new Threshold.Rate(refusal, limit, window(over, Threshold.Rate.DEFAULT_WINDOW_NANOS));
    }

    private static long window(String over, long usualNanos) {
        return over.isEmpty() ? usualNanos : ThresholdDurations.nanos(SyntaxPart.overText(over));
    }
}
