package io.ticketing.app.operations.connection.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.alarms.Alarm;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Store;
import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OpenLoginTest {
    private static final Target TARGET = Target.at(HostPort.DEFAULT).with(Tunnel.parse("ssh:open-login"));

    private long nowNanos = 1;
    private final Store store = Store.onCallingThread(() -> nowNanos);
    private final Analysis analysis = new Analysis(
            new AnalysisRequest(InsightQuery.DEFAULT, List.of(new Threshold.NodeDown())),
            TimeUnit.NANOSECONDS::toMillis);

    @Test
    void aServerCountsAsUnreachableOnlyAfterTheQuestionIsAnswered() {
        var _ = store.listen((state, changes) -> analysis.accept(state, changes, nowNanos));
        store.dispatch(new Action.TargetChosen(TARGET, false));
        TunnelPrompts slowUser = new TunnelPrompts() {
            @Override
            public Optional<String> secret(String prompt) {
                return Optional.empty();
            }

            @Override
            public boolean confirm(String question) {
                assertThat(alarmsOfAMinute()).isEmpty();
                assertThat(analysis.diagnoseNow(nowNanos).active()).isEmpty();
                return true;
            }
        };

        try (LoginWatch _ = store.followLogins(TARGET)) {
            assertThat(new TimedPrompts(TARGET.tunnel(), slowUser).confirm("Trust this host?"))
                    .isTrue();
        }

        assertThat(alarmsOfAMinute()).hasSize(1);
        assertThat(analysis.diagnoseNow(nowNanos).active())
                .extracting(Finding::kind)
                .containsExactly(FindingKind.UNREACHABLE);
    }

    private List<Alarm> alarmsOfAMinute() {
        List<Alarm> alarms = new ArrayList<>();
        analysis.onAlarm(alarms::add);
        for (int second = 0; second < 60; second++) {
            nowNanos += TimeUnit.SECONDS.toNanos(1);
            analysis.refresh(nowNanos);
        }
        return alarms;
    }
}
