package io.ticketing.app.operations.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TestTrafficTest {
    @Test
    void aTestClientRaisesNoFindingAndNoAlarm() {
        assertThat(afterACrashOn("drill-" + TestTraffic.KEY_TAG + "r1-0")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"drill", "drill-r1-0", "drill-0badcafe-r1-0"})
    void aUsersClientRaisesThemOnAKeyThatLooksAlike(String key) {
        assertThat(afterACrashOn(key)).extracting(Finding::kind).contains(FindingKind.DEAD_HOLDER);
    }

    private static List<Finding> afterACrashOn(String key) {
        Scene scene = new Scene();
        scene.watch("waiters>2");
        Actor holder = scene.usuallyHeld(key, 0.1);
        holder.take(key);
        scene.run(1);
        holder.crash();
        scene.queue(5, key);
        scene.run(40);
        return scene.assess().diagnosis().active();
    }
}
