package io.ticketing.app.threshold;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** How each threshold is written: its name, and what follows it. */
enum Form {
    WAITERS(
            "waiters",
            "waiters>10",
            List.of(Part.ABOVE, Part.COUNT),
            parts -> new Threshold.Waiters(Integer.parseInt(parts.get(1)))),
    WAIT(
            "wait",
            "wait>5s",
            List.of(Part.ABOVE, Part.WAIT),
            parts -> new Threshold.WaitTime(Durations.nanos(parts.get(1)))),
    BUSY_RATE("busy-rate", "busy-rate>1%", Shape.RATE, parts -> rate(Refusal.BUSY, parts)),
    TIMEOUT_RATE("timeout-rate", "timeout-rate>1/s", Shape.RATE, parts -> rate(Refusal.TIMED_OUT, parts)),
    EXPIRIES(
            "expiries",
            "expiries>3/min",
            Shape.COUNT,
            parts -> new Threshold.Expiries(Integer.parseInt(parts.get(1)), Durations.nanos(parts.get(3)))),
    LEADER_CHANGES(
            "leader-changes",
            "leader-changes>1/10min",
            Shape.COUNT,
            parts -> new Threshold.LeaderChanges(Integer.parseInt(parts.get(1)), Durations.nanos(parts.get(3)))),
    NODE_DOWN("node-down", "node-down", List.of(), _ -> new Threshold.NodeDown());

    /** What several have in common. */
    private static final class Shape {
        static final List<Part> RATE = List.of(Part.ABOVE, Part.NUMBER, Part.RATE_UNIT, Part.OVER);
        static final List<Part> COUNT = List.of(Part.ABOVE, Part.COUNT, Part.PER, Part.WINDOW);
    }

    private final String title;
    private final String example;
    private final List<Part> parts;
    private final Function<List<String>, Threshold> maker;

    Form(String title, String example, List<Part> parts, Function<List<String>, Threshold> maker) {
        this.title = title;
        this.example = example;
        this.parts = parts;
        this.maker = maker;
    }

    static Optional<Form> named(String name) {
        return Arrays.stream(values()).filter(form -> form.title.equals(name)).findFirst();
    }

    static String examples() {
        return Arrays.stream(values()).map(form -> form.example).collect(Collectors.joining(", "));
    }

    List<Part> parts() {
        return parts;
    }

    /** What could stand at the end, when all parts were read. */
    Expected expectedAtEnd(List<String> texts) {
        boolean couldGoOn = parts.contains(Part.OVER) && texts.getLast().isEmpty();
        return couldGoOn ? Expected.OVER_OR_END : Expected.END;
    }

    /** Of as many texts as there are parts. */
    Threshold make(List<String> texts) {
        return maker.apply(texts);
    }

    private static Threshold rate(Refusal refusal, List<String> parts) {
        double limit = Double.parseDouble(parts.get(1).replace(',', '.'));
        String over = parts.get(3);
        return "%".equals(parts.get(2))
                ? new Threshold.Share(refusal, limit, window(over, Threshold.Share.USUAL_WINDOW_NANOS))
                : new Threshold.Rate(refusal, limit, window(over, Threshold.Rate.USUAL_WINDOW_NANOS));
    }

    private static long window(String over, long usualNanos) {
        return over.isEmpty() ? usualNanos : Durations.nanos(Part.overText(over));
    }
}
