package io.ticketing.app.console.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.run.LocalLab;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Store;
import io.ticketing.protocol.HostPort;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class LinkFormatterTest {
    @Test
    void theSandboxIsNamedWithTheAddressThatClientsReachItAt() {
        Store store = Store.onCallingThread(() -> 0);
        store.dispatch(new Action.TargetChosen(Target.at(HostPort.DEFAULT).named("Sandbox"), true));

        assertThat(new LinkFormatter().server(store.state())).isEqualTo("Sandbox on 127.0.0.1:5225");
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
