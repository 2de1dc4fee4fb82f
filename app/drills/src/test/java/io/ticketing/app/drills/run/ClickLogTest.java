package io.ticketing.app.drills.run;

import static io.ticketing.app.drills.run.ApplicationSnapshots.activity;
import static io.ticketing.app.drills.run.ApplicationSnapshots.client;
import static io.ticketing.app.drills.run.ApplicationSnapshots.fault;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.faults.clients.ClickedFault;
import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientFault;
import io.ticketing.app.drills.faults.clients.InjectedFault.State;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ClickLogTest {
    private final ClickLog log = new ClickLog();

    @Test
    void aClientIsCountedAmongTheConnectedOnes() {
        ClientActivity restarted = activity(List.of(client(1, false), client(2, true), client(3, true)));
        log.injected(fault(1, ClientFault.LOSE_REPLY, 3, State.WAITING), restarted);
        assertThat(log.all().getFirst().ordinal()).isEqualTo(2);
    }

    @Test
    void aFaultThatIsUndoneBeforeItHitsIsForgotten() {
        log.injected(fault(1, ClientFault.LOSE_REPLY, 1, State.WAITING), ClientActivity.NONE);
        log.injected(fault(2, ClientFault.PAUSE, 1, State.WAITING), ClientActivity.NONE);
        log.undone(fault(1, ClientFault.LOSE_REPLY, 1, State.NOT_EXERCISED), 6);
        log.undone(fault(2, ClientFault.PAUSE, 1, State.OVER), 7);
        assertThat(log.all()).containsExactly(new ClickedFault(ClientFault.PAUSE, 1, 0, OptionalLong.of(7)));
    }

    @Test
    void onlyTheNewestFaultsAreKept() {
        for (int id = 0; id <= ClickLog.MAX_FAULTS; id++) {
            log.injected(
                    fault(id, id == 0 ? ClientFault.BUSY : ClientFault.PAUSE, 1, State.WAITING), ClientActivity.NONE);
        }
        assertThat(log.all()).hasSize(ClickLog.MAX_FAULTS);
        assertThat(log.all().getFirst().fault()).isEqualTo(ClientFault.PAUSE);
    }
}
