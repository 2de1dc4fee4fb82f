package io.ticketing.app.operations.state.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.proto.Judge;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests when a monitor stands by. */
class CandidacyTest {
    private static final Judge A = Judge.newBuilder().setId("a").build();
    private static final Judge B = Judge.newBuilder().setId("b").build();
    private static final Judge BUILT_IN =
            Judge.newBuilder().setId("0").setBuiltIn(true).build();

    @Test
    void nodesThatDisagreeChooseAnOperatorsMonitorAndThenTheOneWithMostSeats() {
        assertThat(Candidacy.chosenAmong(List.of(BUILT_IN, BUILT_IN, B))).contains(B);
        assertThat(Candidacy.chosenAmong(List.of(A, B, B))).contains(B);
        assertThat(Candidacy.chosenAmong(List.of(B, A))).contains(A);
    }

    @Test
    void anOperatorsMonitorDoesNotStandByForABuiltInOne() {
        Candidacy monitor = new Candidacy(A);
        monitor.follow(List.of(Optional.of(BUILT_IN)), 0);
        assertThat(monitor.standsBy()).isFalse();
    }

    @Test
    void aStandbyLeavesTheJudgeTimeToConnectAgainAfterAnOutage() {
        Candidacy standby = new Candidacy(B);
        long backNanos = TimeUnit.HOURS.toNanos(1);
        standby.follow(List.of(Optional.of(A)), 0);
        standby.follow(List.of(), backNanos);

        standby.follow(List.of(Optional.empty()), backNanos + Candidacy.VACANCY_NANOS - 1);
        assertThat(standby.standsBy()).isTrue();
        standby.follow(List.of(Optional.empty()), backNanos + Candidacy.VACANCY_NANOS);
        assertThat(standby.standsBy()).isFalse();
    }

    @Test
    void aStandbyTakesTheSeatsThatTheJudgeHasLostIfTheyAreMost() {
        Candidacy standby = new Candidacy(B);
        standby.follow(List.of(Optional.of(A), Optional.of(A), Optional.empty()), 0);
        standby.follow(List.of(Optional.of(A), Optional.of(A), Optional.empty()), Candidacy.VACANCY_NANOS);
        assertThat(standby.standsBy()).isTrue();

        standby.follow(List.of(Optional.of(A), Optional.empty(), Optional.empty()), 2 * Candidacy.VACANCY_NANOS);
        assertThat(standby.standsBy()).isFalse();
    }
}
