package io.ticketing.app.operations.analysis.findings.generator.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TallyTest {
    private static final Outcome CALM = healthy(Map.of());
    private static final Outcome WARNED = healthy(Map.of(Miss.WARNING_IN_HEALTHY_RUN, ""));

    @Test
    void oneHealthyRunOfTwentyMayGetAWarning() {
        assertThat(failures(2, WARNED, 38, CALM)).isEmpty();
        assertThat(failures(2, WARNED, 37, CALM)).singleElement().asString().startsWith("2 of 39 healthy runs");
    }

    @Test
    void oneCauseOfTenMayBeWrong() {
        assertThat(failures(2, harmed(false), 18, harmed(true))).isEmpty();
        assertThat(failures(2, harmed(false), 17, harmed(true)))
                .singleElement()
                .asString()
                .startsWith("2 of 19 cases");
    }

    @Test
    void singleRunsHaveNoRates() {
        assertThat(failures(1, WARNED, 1, harmed(false))).isEmpty();
    }

    private static Outcome healthy(Map<Miss, String> misses) {
        return new Outcome(0, "", Plan.of(0), List.of(), misses);
    }

    private static Outcome harmed(boolean hasRightCause) {
        return new Outcome(
                1, "", Plan.of(1), List.of(new Outcome.Result(Disturbance.HANG, true, false, hasRightCause)), Map.of());
    }

    private static List<String> failures(int count, Outcome one, int otherCount, Outcome other) {
        List<Outcome> outcomes = new ArrayList<>(Collections.nCopies(count, one));
        outcomes.addAll(Collections.nCopies(otherCount, other));
        return new Tally(outcomes).failures();
    }
}
