package io.ticketing.app.operations.analysis.incidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.ledger.Bar;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SufferingHostsTest {

    private final SufferingHosts hosts = new SufferingHosts();

    private void suffer(String host, int minute) {
        for (int slice = 0; slice < 5; slice++) {
            hosts.add(host, TimeUnit.MINUTES.toNanos(minute) + slice * Bar.SLICE_NANOS);
        }
    }

    @Test
    void aHostHasRecoveredOnceOnlyOthersHaveSufferedForTwoMinutes() {
        suffer("shop", 0);
        suffer("mail", 1);
        assertThat(hosts.present()).containsExactly("mail", "shop");

        suffer("mail", 3);

        assertThat(hosts.present()).containsExactly("mail");
    }

    @Test
    void aHostThatComesBackStaysWhileItSuffersInTurnWithAnother() {
        suffer("shop", 0);
        suffer("mail", 3);

        for (int minute = 6; minute < 30; minute += 3) {
            suffer(minute % 2 == 0 ? "shop" : "mail", minute);
            assertThat(hosts.present()).contains("shop");
        }
    }

    @Test
    void oldHarmThatIsToldAgainChangesNothing() {
        suffer("shop", 0);
        suffer("mail", 3);
        suffer("stock", 4);

        suffer("shop", 0);

        assertThat(hosts.present()).containsExactly("stock", "mail");
    }

    @Test
    void aHostThatComesBackDoesNotDelayTheRecoveryOfAnother() {
        suffer("shop", 0);
        suffer("mail", 5);

        suffer("shop", 8);

        assertThat(hosts.present()).containsExactly("shop");
    }

    @Test
    void aStrayFailureDoesNotTakeOverTheIncident() {
        suffer("shop", 0);

        hosts.add("mail", TimeUnit.MINUTES.toNanos(4));

        assertThat(hosts.present()).contains("shop");
    }
}
