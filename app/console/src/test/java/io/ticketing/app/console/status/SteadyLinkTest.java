package io.ticketing.app.console.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import org.junit.jupiter.api.Test;

class SteadyLinkTest {
    private static final Target TARGET = Target.at(HostPort.DEFAULT);

    private final Store store = Store.onCallingThread(() -> 0);
    private final SteadyLink steady = new SteadyLink();

    private Link after(Signal signal) {
        store.dispatch(new Action.Observed(TARGET, signal));
        return steady.follow(store.state());
    }

    private Link lose() {
        store.dispatch(new Action.TargetChosen(TARGET, false));
        return after(new Signal.Lost(TARGET.observer(), Problem.verbatim("The cable is cut."), 0));
    }

    @Test
    void aLossStaysUntilTheServerAnswers() {
        Link lost = lose();

        assertThat(after(new Signal.Connecting(TARGET.observer(), 1)))
                .isEqualTo(lost)
                .isInstanceOf(Link.Lost.class);
        assertThat(after(new Signal.Snapshot(List.of(), 0, 0))).isEqualTo(new Link.Live());
    }

    @Test
    void anotherServerDoesNotInheritTheLoss() {
        lose();
        store.dispatch(new Action.TargetChosen(Target.at(new HostPort("db7", 5_225)), false));

        assertThat(steady.follow(store.state())).isInstanceOf(Link.Connecting.class);
    }
}
