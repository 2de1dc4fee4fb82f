package io.ticketing.app.console.views.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ticketing.app.console.views.cluster.ServerSummary.Fact;
import io.ticketing.app.console.views.cluster.ServerSummary.Usage;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Steps;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.LimitUse;
import io.ticketing.observer.proto.Limits;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import java.time.Duration;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class ServerSummaryTest {
    private static final Target TARGET = Target.at(new HostPort("10.0.3.1", 5225));

    private final Steps steps = new Steps(() -> 1);
    private final Welcome.Builder welcome = Welcome.newBuilder()
            .setServerId("one")
            .setLimits(Limits.newBuilder()
                    .setKeys(1_000)
                    .setWaiters(100)
                    .setWaitersPerKey(10)
                    .setConnections(50)
                    .setPipelinedPerConnection(8));

    @Test
    void aLimitThatIsReachedOrAlmostReachedSaysSoInWords() {
        ServerSummary summary = summary(NodeFigures.newBuilder()
                .setKeys(899)
                .setWaiters(90)
                .setConnections(5)
                .setLimitUse(LimitUse.newBuilder().setWaitersPerKey(10).setPipelinedPerConnection(2))
                .setHeapUsedBytes(99 << 20)
                .setHeapMaxBytes(100 << 20));

        assertThat(summary.limits())
                .extracting(Usage::amount, Usage::warning)
                .containsExactly(
                        tuple("899 of 1,000", ""),
                        tuple("90 of 100", "Almost reached"),
                        tuple("10 of 10", "Limit reached"),
                        tuple("5 of 50", ""),
                        tuple("2 of 8", ""),
                        tuple("99 MiB of 100 MiB", ""));
    }

    @Test
    void whatWasNotReportedIsNotShownAsZero() {
        ServerSummary summary = summary(NodeFigures.newBuilder().setHeapUsedBytes(40 << 20));

        assertThat(summary.limits())
                .filteredOn(usage -> usage.share().equals(OptionalDouble.empty()))
                .extracting(Usage::amount)
                .containsExactly(
                        "at most 10 (use not reported)", "at most 8 (use not reported)", "40 MiB (limit not reported)");
        assertThat(summary.server()).contains(new Fact("Uptime", "not reported"));
        assertThat(summary.totals()).extracting(Fact::value).containsOnly("not reported");
    }

    @Test
    void aServerWithADataDirectoryKeepsItsLocks() {
        assertThat(summary(NodeFigures.newBuilder()).server())
                .contains(new Fact("After a restart", "Locks are lost (in memory only)"));

        welcome.setKeepsLocks(true);

        assertThat(summary(NodeFigures.newBuilder()).server())
                .contains(new Fact("After a restart", "Locks are kept (stored on disk)"));
    }

    @Test
    void aLongUptimeIsGivenInDays() {
        long millis = Duration.ofDays(41).plusHours(16).toMillis();

        assertThat(summary(NodeFigures.newBuilder().setUptimeMillis(millis)).server())
                .contains(new Fact("Uptime", "41 d 16 h"));
    }

    private ServerSummary summary(NodeFigures.Builder figures) {
        steps.reduce(new Action.TargetChosen(TARGET, false));
        steps.reduce(new Action.Observed(TARGET, new Signal.Connected(TARGET.observer(), welcome.build())));
        steps.reduce(new Action.Observed(TARGET, new Signal.Figures(figures.build(), 1)));
        return new ServerSummary(steps.state().nodes().all().getFirst());
    }
}
