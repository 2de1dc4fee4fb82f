package io.ticketing.app.console.views.keys;

import static io.ticketing.app.operations.testing.Observed.heldBy;
import static io.ticketing.protocol.WireVersion.V0_3;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Steps;
import io.ticketing.app.operations.state.clients.ClientLocks;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LiveKeysTest {
    private static final Target SERVER = Target.at(new HostPort("10.0.3.1", 5225));
    private static final long BASE = 7L << 32;
    private static final long EARLIER = ObservedHolder.EARLIER_CONNECTION;

    private final Steps steps = new Steps(() -> 0);
    private final KeysViewModel model =
            new KeysViewModel(WindowClocks.live(() -> 0), NameTable.EMPTY, Runnable::run, Runnable::run);

    private void observe(ReportedKey... keys) {
        steps.reduce(new Action.Observed(SERVER, new Signal.Snapshot(List.of(keys), keys.length, 0)));
        model.accept(new Frame(
                steps.state(),
                true,
                false,
                Stream.of(keys).collect(Collectors.toMap(ReportedKey::key, Optional::of)),
                List.of(),
                0));
    }

    @Test
    void inheritedLocksOfOneConnectionSurelyBelongTogetherAndTheirHolderIsNotGone() {
        steps.reduce(new Action.TargetChosen(SERVER, false));
        ReportedKey b1 = heldBy("b1", 2, "10.0.0.2:4000", BASE + 2, EARLIER, V0_3);
        observe(
                heldBy("a", 1, "10.0.0.1:4000", BASE + 1, 0, V0_3),
                b1,
                heldBy("b2", 3, "10.0.0.2:4000", BASE + 3, EARLIER, V0_3),
                heldBy("b3", 4, "10.0.0.2:4001", BASE + 4, EARLIER, V0_3));

        ClientLocks held = model.liveKeys().heldBy(Objects.requireNonNull(b1.holder()));
        assertThat(held.sure()).extracting(key -> key.key().text()).containsExactly("b1", "b2");
        assertThat(held.probable()).extracting(key -> key.key().text()).containsExactly("b3");

        model.filterProperty().set(new KeyFilter("", false, false, false, true));
        assertThat(model.shown()).extracting(row -> row.key().text()).containsExactly("a");
    }
}
