package io.ticketing.app.console.views.cluster;

import static io.ticketing.app.drills.run.ApplicationSnapshots.activity;
import static io.ticketing.app.drills.run.ApplicationSnapshots.client;
import static io.ticketing.app.drills.run.ApplicationSnapshots.fault;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientFault;
import io.ticketing.app.drills.faults.clients.InjectedFault;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShownClientsTest {
    @Test
    void aNewClientTakesTheRowOfOneThatHasLeft() {
        ShownClients shown = ShownClients.NONE
                .next(activity(List.of(client(1, true), client(2, true))), List.of(), 1)
                .next(activity(List.of(client(1, false), client(2, true), client(3, true))), List.of(), 1);
        assertThat(shown.byRow().values()).extracting(ClientActivity.Client::id).containsExactly(3, 2);
    }

    @Test
    void aClientThatHasLeftIsShownUntilItsLastAcquireLeavesTheChart() {
        ClientActivity activity = activity(List.of(client(1, false), client(2, true)));
        assertThat(ShownClients.NONE.next(activity, List.of(), -1).byRow().values())
                .extracting(ClientActivity.Client::id)
                .containsExactly(1, 2);
        assertThat(ShownClients.NONE.next(activity, List.of(), 1).byRow().values())
                .extracting(ClientActivity.Client::id)
                .containsExactly(2);
    }

    @Test
    void amongTooManyClientsThoseWithAFaultAndTheConnectedOnesComeFirst() {
        ShownClients shown = ShownClients.NONE.next(
                activity(
                        IntStream.rangeClosed(1, 12)
                                .mapToObj(id -> client(id, id > 2))
                                .toList(),
                        fault(1, ClientFault.PAUSE, 12, InjectedFault.State.ACTIVE)),
                List.of(),
                -1);
        assertThat(shown.byRow().values())
                .extracting(ClientActivity.Client::id)
                .containsExactly(3, 4, 5, 6, 7, 8, 9, 12);
        assertThat(shown.hidden()).isEqualTo(2);
    }
}
