package io.ticketing.app.operations.analysis.alarms;

import static org.assertj.core.api.Assertions.fail;

import java.util.Arrays;
import java.util.List;

/** Parses thresholds from text, for tests. */
public final class Thresholds {
    private Thresholds() {}

    public static List<Threshold> of(String... texts) {
        return Arrays.stream(texts).map(Thresholds::one).toList();
    }

    private static Threshold one(String text) {
        return ThresholdParser.read(text) instanceof ThresholdParser.Reading.Valid(Threshold threshold)
                ? threshold
                : fail(text + " is not a threshold");
    }
}
