package io.ticketing.app.console.pages.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.pages.connect.ConnectionTestViewModel.Outcome;
import io.ticketing.app.console.pages.connect.ConnectionTestViewModel.Report;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.support.doctor.CheckResult;
import io.ticketing.app.operations.support.doctor.CheckStatus;
import io.ticketing.protocol.HostPort;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionTestViewModelTest {
    private final FakeTester tester = new FakeTester();
    private final ConnectionTestViewModel model = new ConnectionTestViewModel(tester, Runnable::run);

    private FakeTester.Run start() {
        model.start(Target.at(new HostPort("127.0.0.1", 5225)));
        return tester.runs.getLast();
    }

    private Report report() {
        return model.reportProperty().get().orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"PASSED, PASSED", "SKIPPED, PASSED", "WARNED, WARNED", "FAILED, FAILED"})
    void stepsAppearAsTheyFinishAndTheWorstDecides(CheckStatus verdict, Outcome outcome) {
        FakeTester.Run run = start();
        run.report("name", verdict);
        assertThat(report().steps()).hasSize(1);
        assertThat(report().outcome()).isEqualTo(Outcome.RUNNING);

        run.report("clock", CheckStatus.PASSED);
        run.end().complete(null);

        assertThat(report().stepsOf("127.0.0.1:5225"))
                .extracting(CheckResult::name)
                .containsExactly("name", "clock");
        assertThat(report().outcome()).isEqualTo(outcome);
    }

    @Test
    void lateResultsOfAnEarlierTestAreIgnored() {
        FakeTester.Run earlier = start();
        var _ = start();

        earlier.report("connection", CheckStatus.FAILED);
        earlier.end().complete(null);

        assertThat(report().steps()).isEmpty();
        assertThat(report().outcome()).isEqualTo(Outcome.RUNNING);
    }

    @Test
    void aTestThatThrowsEndsAsFailed() {
        start().end().completeExceptionally(new IllegalStateException("broken"));

        assertThat(report().outcome()).isEqualTo(Outcome.FAILED);
        assertThat(report().steps().getLast().result().detail()).contains("broken");
    }

    @Test
    void changedSettingsOutdateTheReportUntilTheNextTest() {
        FakeTester.Run run = start();
        model.markOutdated();
        run.end().complete(null);
        assertThat(report().isOutdated()).isTrue();

        var _ = start();
        assertThat(report().isOutdated()).isFalse();
    }
}
