package io.ticketing.app.operations.support.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.proto.NodeFigures;
import java.util.List;
import org.junit.jupiter.api.Test;

class GrantsCheckTest {
    private static List<CheckResult> check(long graceMillis) {
        DoctorResultBuilder results = new DoctorResultBuilder("db7:5225", (_, _) -> {});
        GrantsCheck.check(NodeFigures.newBuilder().setGraceMillis(graceMillis).build(), results);
        return results.build().steps();
    }

    @Test
    void theWaitAfterACrashFailsWithItsRemainingTime() {
        assertThat(check(41_200)).singleElement().satisfies(step -> {
            assertThat(step.verdict()).isEqualTo(CheckStatus.FAILED);
            assertThat(step.detail()).contains("grants nothing for another 42");
        });
    }

    @Test
    void aServerThatGrantsHasNoSuchStep() {
        assertThat(check(0)).isEmpty();
    }
}
