package io.ticketing.app.console.views.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.views.cluster.ServerSummary.Fact;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Steps;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import org.junit.jupiter.api.Test;

class ServerSummaryTest {
    private static final Target TARGET = Target.at(new HostPort("10.0.3.1", 5225));

    private final Steps steps = new Steps(() -> 1);
    private final Welcome.Builder welcome = Welcome.newBuilder().setServerId("one");

    @Test
    void whatWasNotReportedIsNotShownAsZero() {
        ServerSummary summary = summary(NodeFigures.newBuilder());

        assertThat(summary.server()).contains(new Fact("Running since", "not reported"));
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

    private ServerSummary summary(NodeFigures.Builder figures) {
        steps.reduce(new Action.TargetChosen(TARGET, false));
        steps.reduce(new Action.Observed(TARGET, new Signal.Connected(TARGET.observer(), welcome.build())));
        steps.reduce(new Action.Observed(TARGET, new Signal.Figures(figures.build(), 1)));
        return new ServerSummary(steps.state().nodes().all().getFirst());
    }
}
