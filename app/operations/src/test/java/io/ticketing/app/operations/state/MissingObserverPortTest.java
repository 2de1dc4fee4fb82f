package io.ticketing.app.operations.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.client.ConnectionState;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MissingObserverPortTest {
    private static final Target TARGET = Target.at(new HostPort("db7", 5225));

    private final Store store = Store.onCallingThread(() -> 0);

    @BeforeEach
    void choose() {
        store.dispatch(new Action.TargetChosen(TARGET, false));
    }

    @Test
    void aRelayIsSuggestedIfOnlyTheClientPortAnswers() {
        loseObserver();
        connectClient();

        assertThat(advice().orElseThrow()).contains("ticketing relay --listen 127.0.0.1:6225 --server db7:5225");
    }

    @Test
    void noRelayIsSuggestedForAServerThatIsDown() {
        loseObserver();

        assertThat(advice()).isEmpty();
    }

    @Test
    void noRelayIsSuggestedIfTheObserverPortHasAnsweredBefore() {
        observe(new Signal.Connected(
                TARGET.observer(), Welcome.newBuilder().setServerId("a").build()));
        loseObserver();
        connectClient();

        assertThat(advice()).isEmpty();
    }

    private void loseObserver() {
        observe(new Signal.Lost(TARGET.observer(), Problem.verbatim("Nothing listens."), 0));
    }

    private void observe(Signal signal) {
        store.dispatch(new Action.Observed(TARGET, TARGET.observer(), signal));
    }

    private void connectClient() {
        store.dispatch(
                new Action.ClientChanged(TARGET, new ConnectionState.Connected(TARGET.client(), WireVersion.V0_3, 0)));
    }

    private Optional<String> advice() {
        return MissingObserverPort.adviceFor(store.state()).map(Problem::toString);
    }
}
