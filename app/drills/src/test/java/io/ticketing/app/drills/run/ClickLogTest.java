package io.ticketing.app.drills.run;

import static io.ticketing.app.drills.run.ApplicationSnapshots.activity;
import static io.ticketing.app.drills.run.ApplicationSnapshots.client;
import static io.ticketing.app.drills.run.ApplicationSnapshots.fault;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.faults.ClickedFault;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientFault;
import io.ticketing.app.drills.faults.clients.InjectedFault.State;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ClickLogTest {
    private final ClickLog log = new ClickLog();

    @Test
    void aRestartEndsTheRemainingFaultsOfItsNodeOnly() {
        log.injected(new Injection(Fault.SLOW_DISK, 0, 1));
        log.injected(new Injection(Fault.SIGKILL, 0, 2));
        log.injected(new Injection(Fault.SLOW_DISK, 1, 3));
        log.undone(PlacedFault.of(Fault.SLOW_DISK, 0), 4);
        log.restarted(0, 5);
        assertThat(log.all())
                .extracting(ClickedFault::undoneNanos)
                .containsExactly(OptionalLong.of(4), OptionalLong.of(5), OptionalLong.empty());
    }

    @Test
    void aClientIsCountedAmongTheConnectedOnes() {
        ClientActivity restarted = activity(List.of(client(1, false), client(2, true), client(3, true)));
        log.injected(fault(1, ClientFault.LOSE_REPLY, 3, State.WAITING), restarted);
        assertThat(log.all().getFirst().target()).isEqualTo(new ClickedFault.OnClient(ClientFault.LOSE_REPLY, 2));
    }

    @Test
    void aFaultThatIsUndoneBeforeItHitsIsForgotten() {
        log.injected(fault(1, ClientFault.LOSE_REPLY, 1, State.WAITING), ClientActivity.NONE);
        log.injected(fault(2, ClientFault.PAUSE, 1, State.WAITING), ClientActivity.NONE);
        log.undone(fault(1, ClientFault.LOSE_REPLY, 1, State.NOT_EXERCISED), 6);
        log.undone(fault(2, ClientFault.PAUSE, 1, State.OVER), 7);
        assertThat(log.all())
                .containsExactly(
                        new ClickedFault(new ClickedFault.OnClient(ClientFault.PAUSE, 1), 0, OptionalLong.of(7)));
    }

    @Test
    void onlyTheNewestFaultsAreKept() {
        for (int at = 0; at <= ClickLog.MAX_FAULTS; at++) {
            log.injected(new Injection(Fault.TRANSFER, 0, at));
        }
        assertThat(log.all()).hasSize(ClickLog.MAX_FAULTS);
        assertThat(log.all().getFirst().atNanos()).isEqualTo(1);
    }
}
