package io.ticketing.app.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.diagnosis.Finding;
import io.ticketing.app.diagnosis.FindingKind;
import io.ticketing.app.insight.Insight;
import io.ticketing.app.state.Action;
import io.ticketing.app.state.Store;
import io.ticketing.app.state.Target;
import io.ticketing.app.threshold.Alarm;
import io.ticketing.app.threshold.ClockReading;
import io.ticketing.app.threshold.Threshold;
import io.ticketing.app.threshold.ThresholdMonitor;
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
    private final Insight insight = new Insight();
    private final ThresholdMonitor monitor = new ThresholdMonitor(_ -> true);

    @Test
    void aServerCountsAsUnreachableOnlyAfterTheQuestionIsAnswered() {
        monitor.watch(List.of(new Threshold.NodeDown()), clock());
        var _ = store.listen((state, changes) -> {
            insight.accept(state, changes, nowNanos);
            monitor.accept(state, changes, nowNanos);
        });
        store.dispatch(new Action.TargetChosen(TARGET, false));
        TunnelPrompts slowUser = new TunnelPrompts() {
            @Override
            public Optional<String> secret(String prompt) {
                return Optional.empty();
            }

            @Override
            public boolean confirm(String question) {
                assertThat(alarmsOfAMinute()).isEmpty();
                assertThat(insight.diagnoseNow(nowNanos).active()).isEmpty();
                return true;
            }
        };

        try (LoginWatch _ = store.followLogins(TARGET)) {
            assertThat(new TimedPrompts(TARGET.tunnel(), slowUser).confirm("Trust this host?"))
                    .isTrue();
        }

        assertThat(alarmsOfAMinute()).hasSize(1);
        assertThat(insight.diagnoseNow(nowNanos).active())
                .extracting(Finding::kind)
                .containsExactly(FindingKind.UNREACHABLE);
    }

    private List<Alarm> alarmsOfAMinute() {
        List<Alarm> alarms = new ArrayList<>();
        for (int second = 0; second < 60; second++) {
            nowNanos += TimeUnit.SECONDS.toNanos(1);
            alarms.addAll(monitor.evaluate(clock()));
        }
        return alarms;
    }

    private ClockReading clock() {
        return new ClockReading(nowNanos, TimeUnit.NANOSECONDS.toMillis(nowNanos));
    }
}
