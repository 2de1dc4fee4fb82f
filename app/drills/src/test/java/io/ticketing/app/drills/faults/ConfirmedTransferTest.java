package io.ticketing.app.drills.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ConfirmedTransferTest {
    private final List<Integer> transferred = new ArrayList<>();

    @Test
    void decliningKeepsTheLeader() {
        FaultInjector faults = new ConfirmedTransfer(_ -> false, this::transfer);

        assertThatThrownBy(() -> faults.inject(PlacedFault.of(Fault.TRANSFER, 1), 1))
                .isInstanceOf(ConfirmedTransfer.Declined.class);
        assertThat(transferred).isEmpty();
    }

    @Test
    void confirmingTransfersLeadershipFromTheNamedNode() throws Exception {
        List<Integer> asked = new ArrayList<>();
        FaultInjector faults = new ConfirmedTransfer(
                leader -> {
                    asked.add(leader);
                    return true;
                },
                this::transfer);

        assertThat(faults.inject(PlacedFault.of(Fault.TRANSFER, 2), 2)).isEqualTo(new Injection(Fault.TRANSFER, 2, 42));
        assertThat(asked).containsExactly(2);
        assertThat(transferred).containsExactly(2);
    }

    @Test
    void aFailedTransferIsReported() {
        FaultInjector faults = new ConfirmedTransfer(_ -> true, _ -> {
            throw new IOException("No follower answers and could become the leader.");
        });

        assertThatThrownBy(() -> faults.inject(PlacedFault.of(Fault.TRANSFER, 0), 0))
                .hasMessageContaining("No follower");
    }

    private long transfer(int leader) {
        transferred.add(leader);
        return 42;
    }
}
