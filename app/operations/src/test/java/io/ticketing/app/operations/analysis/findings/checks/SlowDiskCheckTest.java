package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.SLOWDOWN;
import static io.ticketing.app.operations.analysis.findings.FindingKind.SLOW_DISK;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.analysis.incidents.Incident;
import io.ticketing.observer.proto.DiskFigures;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlowDiskCheckTest {
    private final Scene scene = new Scene();
    private final List<Actor> clients = scene.clients(4);

    /** Sends a request every half second. Four in a row are for the same key, so longer holds make them wait. */
    private void work(int seconds, double holdSeconds) {
        scene.times(2 * seconds, 0.5, turn -> clients.get(turn % 4).hold("order:" + turn / 4, holdSeconds));
    }

    private void flushIn(long millis) {
        scene.reportFigures(figures ->
                figures.setDisk(DiskFigures.newBuilder().setFlushMillis(millis).setSlow(true)));
    }

    @ParameterizedTest
    @CsvSource({"5, NOTICE", "15, WARNING"})
    void aDiskThatStaysSlowIsNamedWithItsFlushTime(int seconds, Severity expected) {
        flushIn(250);
        scene.run(seconds);

        assertThat(scene.findings().assertSeverity(SLOW_DISK, expected).text(SLOW_DISK))
                .contains("delayed by the slow disk of", "250 ms");
    }

    @Test
    void theWaitsThatItCausesAreNotBlamedOnTheClientsAndWakeNobody() {
        work(120, 0.1);
        flushIn(1_000);
        work(180, 2);

        scene.findings().assertWarnings(SLOW_DISK);
        assertThat(scene.incidents()).isEmpty();
    }

    @Test
    void itDoesNotHideHoldsThatAreFarLongerThanItsFlushes() {
        work(120, 0.1);
        flushIn(120);
        work(180, 2);

        scene.findings().assertSeverity(SLOWDOWN, Severity.WARNING);
        assertThat(scene.incidents()).extracting(Incident::subject).containsExactly("order:*");
    }

    @Test
    void requestsThatKeepFailingBecauseOfItAreAnIncidentOfTheService() {
        clients.forEach(client -> client.waiting(1));
        work(120, 0.1);
        flushIn(1_000);
        work(120, 2);

        assertThat(scene.incidents()).singleElement().satisfies(incident -> {
            assertThat(incident.subject()).isEmpty();
            assertThat(incident.cause().map(Finding::kind)).contains(SLOW_DISK);
        });
    }
}
