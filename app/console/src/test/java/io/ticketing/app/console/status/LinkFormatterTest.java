package io.ticketing.app.console.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.run.LocalLab;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.Steps;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

class LinkFormatterTest {
    @Test
    void theSandboxIsNamedWithTheAddressThatClientsReachItAt() {
        Store store = Store.onCallingThread(() -> 0);
        store.dispatch(new Action.TargetChosen(Target.at(HostPort.DEFAULT).named("Sandbox"), true));

        assertThat(new LinkFormatter().server(store.state())).isEqualTo("Sandbox on 127.0.0.1:5225");
    }

    @Test
    void aDeadNodeIsNotCountedAmongThoseThatAnswer() {
        Steps steps = new Steps(() -> 1);
        Target cluster = ClusterObservations.cluster();
        BiConsumer<Integer, Signal> send = (slot, signal) ->
                steps.reduce(new Action.Observed(cluster, ClusterObservations.observer(slot), signal));
        steps.reduce(new Action.TargetChosen(cluster, false));
        for (int slot = 0; slot < 3; slot++) {
            send.accept(slot, ClusterObservations.connected(slot));
            send.accept(
                    slot,
                    ClusterObservations.statisticsSignal(
                            slot == 0 ? ClusterObservations.leads(0, 3, 10) : ClusterObservations.follows(0, 3, 10),
                            1));
        }
        send.accept(0, new Signal.Snapshot(List.of(), 0, 0));
        assertThat(new LinkFormatter().status(steps.state(), false, 1)).contains("·  3 nodes  ·");

        send.accept(2, ClusterObservations.lost(2, 1));
        assertThat(new LinkFormatter().status(steps.state(), false, 1)).contains("Only 2 of 3 nodes answer");
    }

    @Test
    void theLocalClusterIsNamedInTheConsolesLanguage() {
        Target local = Target.at(HostPort.DEFAULT).named(LocalLab.NAME);
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.GERMANY);
        try {
            assertThat(new LinkFormatter().name(local)).isEqualTo("Lokaler Cluster");
        } finally {
            Locale.setDefault(before);
        }
    }
}
