package io.ticketing.app.console.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.analysis.incidents.Incident;
import io.ticketing.protocol.Key;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LinkArrivalTest {
    private static final String KEY = "ledger";

    @Test
    void theTroubleIsOverOnceItsHangHasEndedAlthoughTheIncidentLingers() {
        Scene scene = new Scene();
        Actor hanging = scene.usuallyHeld(KEY, 0.1);
        hanging.take(KEY);
        scene.clients(3).forEach(client -> client.waiting(20).repeat(KEY, 0.05, 0.5));
        scene.run(150);
        long linkNanos = scene.insight().statisticsNanos();
        Optional<Subject> subject = Optional.of(new Subject.OfKey(Key.of(KEY)));
        assertThat(LinkArrival.lasts(subject, linkNanos, scene.insight())).isTrue();

        hanging.release();
        scene.run(10);

        assertThat(scene.incidents()).anyMatch(Incident::isPresent);
        assertThat(LinkArrival.lasts(subject, linkNanos, scene.insight())).isFalse();
    }
}
