package io.ticketing.app.operations.support.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.Observations;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Listener;
import io.ticketing.observer.proto.NodeAddress;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class PortGuardTest {
    private static final Target CROSSED = new Target("orders", new HostPort("db7", 6225), new HostPort("db7", 7000));

    private final Store store = Store.onCallingThread(() -> 1);
    private final Queue<Runnable> work = new ArrayDeque<>();
    private final List<Problem> notices = new ArrayList<>();

    @Test
    void anotherServersLocksAreDroppedAndTheReasonIsShown() {
        connect(CROSSED, PortPairing.Verdict.DIFFERENT);
        work.remove().run();

        assertThat(store.keys().all()).isEmpty();
        assertThat(store.state().link())
                .isEqualTo(new Link.Refused(AppProblem.of("ports.differ", "db7:7000", "db7:6225")));
    }

    @Test
    void anInconclusiveCheckKeepsTheConnectionAndIsNotRepeated() {
        connect(CROSSED, PortPairing.Verdict.UNKNOWN);
        work.remove().run();
        store.dispatch(new Action.Observed(CROSSED, Observations.shows()));

        assertThat(store.state().link().isLive()).isTrue();
        assertThat(work).isEmpty();
    }

    @Test
    void nothingIsSentToAServerThatNamesBothPorts() {
        connect(
                new Target("orders", new HostPort("localhost", 5225), new HostPort("localhost", 7000)),
                PortPairing.Verdict.DIFFERENT);

        assertThat(work).isEmpty();
    }

    @Test
    void aReadOnlyServerIsNotCheckedAndANoticeIsShown() {
        connect(CROSSED.with(new Safeguards(false, true)), PortPairing.Verdict.DIFFERENT);

        assertThat(work).isEmpty();
        assertThat(notices).extracting(Problem::code).containsExactly("ports.unchecked");
    }

    private void connect(Target target, PortPairing.Verdict verdict) {
        var _ = store.listen(new PortGuard(store, (_, _) -> verdict, work::add, notices::add));
        store.dispatch(new Action.TargetChosen(target, false));
        NodeAddress.Builder own = NodeAddress.newBuilder()
                .setObserverAddress("127.0.0.1:7000")
                .addListeners(Listener.newBuilder().setAddress("127.0.0.1:5225"));
        store.dispatch(new Action.Observed(
                target,
                new Signal.Connected(
                        target.observer(),
                        Welcome.newBuilder().setServerId("s").addNodes(own).build())));
        store.dispatch(new Action.Observed(target, Observations.snapshot(Observed.held("k", 1, 5))));
    }
}
