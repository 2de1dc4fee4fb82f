package io.ticketing.app.ui.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.state.Action;
import io.ticketing.app.state.Store;
import io.ticketing.app.state.Target;
import io.ticketing.protocol.HostPort;
import org.junit.jupiter.api.Test;

class LinkFormatterTest {
    @Test
    void theSandboxIsNamedWithTheAddressThatClientsReachItAt() {
        Store store = Store.onCallingThread(() -> 0);
        store.dispatch(new Action.TargetChosen(Target.at(HostPort.DEFAULT).named("Sandbox"), true));

        assertThat(new LinkFormatter().server(store.state())).isEqualTo("Sandbox on 127.0.0.1:5225");
    }
}
