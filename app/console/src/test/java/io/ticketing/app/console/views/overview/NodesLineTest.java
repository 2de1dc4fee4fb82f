package io.ticketing.app.console.views.overview;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodesLineTest {
    private static final Target TARGET = Target.at(HostPort.DEFAULT);

    private final Store store = Store.onCallingThread(() -> SECOND);

    @ParameterizedTest
    @CsvSource({
        "5, 0, '', ''",
        "500, 900, '', node.disk.slow",
        "12000, 12000, '', node.disk.hangs",
        "5, 12000, No space left on device, node.disk.fails",
        "5, 12000, '', node.stalled"
    })
    void aServerThatAnswersGetsNoTickWhileItHoldsUpItsClients(
            long flushMillis, long uncommittedMillis, String failure, String trouble) {
        NodeFigures.Builder figures = NodeFigures.newBuilder().setUncommittedMillis(uncommittedMillis);
        figures.getDiskBuilder()
                .setFlushMillis(flushMillis)
                .setSlow(flushMillis > 100)
                .setFailure(failure);
        store.dispatch(new Action.TargetChosen(TARGET, false));
        store.dispatch(
                new Action.Observed(TARGET, new Signal.Connected(TARGET.observer(), Welcome.getDefaultInstance())));
        store.dispatch(new Action.Observed(TARGET, new Signal.Snapshot(List.of(), 0, SECOND)));
        store.dispatch(new Action.Observed(TARGET, new Signal.Figures(figures.build(), SECOND)));

        Nodes nodes = store.state().nodes();
        assertThat(NodesLine.trouble(nodes.all().getFirst(), nodes).orElse("")).isEqualTo(trouble);
    }
}
