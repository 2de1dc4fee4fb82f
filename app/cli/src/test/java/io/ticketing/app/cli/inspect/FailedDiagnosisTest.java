package io.ticketing.app.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope.Failures;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Loading;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentLister;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.TestJournal;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Journal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What {@code diagnose} tells people and scripts when it has no finding. */
class FailedDiagnosisTest {
    static Stream<Diagnosis> failed() {
        return Stream.of(
                Diagnosis.STOPPED,
                with(new Failures(Set.of(FindingKind.HANGING_HOLDER), OptionalLong.empty())),
                with(new Failures(Set.of(), OptionalLong.of(0))));
    }

    @ParameterizedTest
    @MethodSource("failed")
    void afterAnInternalErrorThereIsNoAllClear(Diagnosis diagnosis) {
        assertThat(DiagnoseCommand.exitCodeOf(diagnosis)).isEqualTo(ExitCode.BUG);
        assertThat(printed(diagnosis)).contains("error").doesNotContain("No trouble");
    }

    @Test
    void withoutOneThereIs() {
        assertThat(DiagnoseCommand.exitCodeOf(with(Failures.NONE))).isEqualTo(ExitCode.OK);
        assertThat(printed(with(Failures.NONE))).contains("No trouble");
    }

    @Test
    void anIncidentThatGoesOnGetsNoAllClear() {
        Journal journal = new TestJournal(new ClockMapping(0, 1_800_000_000_000L))
                .incident("cart:1", IncidentRecord.State.OPEN, -5, 0)
                .journal();

        assertThat(printed(with(Failures.NONE), IncidentLister.of(journal, 0)))
                .containsSubsequence("OPEN", "No cause was found")
                .doesNotContain("No trouble");
    }

    @Test
    void locksThatWereNotJudgedGetNoAllClear() {
        Diagnosis live = with(Failures.NONE);
        Diagnosis behind = live.withScope(live.scope().whileLoading(Loading.of(Loading.Part.EVENTS, 0.4), true));
        Diagnosis withoutKeys = with(DiagnosisScope.ObservationState.NOT_YET, Failures.NONE);

        assertThat(DiagnoseCommand.whyUnjudged(behind).orElseThrow()).contains("events arrive too late");
        assertThat(DiagnoseCommand.whyUnjudged(withoutKeys).orElseThrow()).contains("keys did not arrive");
        assertThat(printed(behind) + printed(withoutKeys)).doesNotContain("No trouble");
        assertThat(DiagnoseCommand.whyUnjudged(live)).isEmpty();
        assertThat(DiagnoseCommand.whyUnjudged(Diagnosis.STOPPED)).isEmpty();
    }

    private static Diagnosis with(Failures failures) {
        return with(DiagnosisScope.ObservationState.LIVE, failures);
    }

    private static Diagnosis with(DiagnosisScope.ObservationState state, Failures failures) {
        DiagnosisScope none = Diagnosis.NONE.scope();
        return Diagnosis.NONE.withScope(new DiagnosisScope(
                state, 0, 0, 0, 0, Optional.empty(), OptionalLong.empty(), none.served(), none.blindSpots(), failures));
    }

    private static String printed(Diagnosis diagnosis) {
        return printed(diagnosis, IncidentList.NONE);
    }

    private static String printed(Diagnosis diagnosis, IncidentList incidents) {
        StringWriter text = new StringWriter();
        Printer out = new Printer(new PrintWriter(text), false);
        new FindingPrinter(out, diagnosis, new ClockMapping(0, 0), NameTable.EMPTY, Optional.empty())
                .printMoment(_ -> List.of(), incidents);
        return text.toString();
    }
}
