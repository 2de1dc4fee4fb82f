package io.ticketing.app.operations.analysis.findings.engine;

import static io.ticketing.app.operations.analysis.findings.FindingKind.HANGING_HOLDER;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RunningCostsTest {
    private final Scene scene = new Scene();

    @BeforeEach
    void hang() {
        scene.usuallyHeld("ledger", 0.1).take("ledger");
        scene.run(1);
    }

    @Test
    void clientsBehindABlockedHolderAreCounted() {
        scene.client().nest("stock", "ledger");
        scene.run(1);
        scene.queue(5, "stock");
        scene.run(40);
        assertThat(scene.findings()
                        .assertWarnings(HANGING_HOLDER)
                        .assertOffers("ledger")
                        .text(HANGING_HOLDER))
                .contains("6 clients are blocked, 5 of them through other keys");
    }

    @Test
    void clientsBetweenTwoAttemptsAreCounted() {
        scene.times(6, 1, _ -> scene.client().waiting(1).repeat("ledger", 0.1, 5));
        scene.run(20);
        assertThat(scene.findings().text(HANGING_HOLDER)).contains("6 clients are blocked");
    }

    @Test
    void aCountThatCanExceedTheWaitingRequestsSaysWhy() {
        scene.queue(4, "ledger");
        scene.run(20);
        assertThat(scene.findings().text(HANGING_HOLDER)).doesNotContain("turned away");

        scene.client().trying().repeat("ledger", 0.1, 5);
        scene.run(20);
        assertThat(scene.findings().evidence(HANGING_HOLDER, "waiting")).isEqualTo(4);
        assertThat(scene.findings().text(HANGING_HOLDER))
                .contains("5 clients are blocked", "A client that did not get its key counts as blocked for");
    }

    @Test
    void theThreadsOfOneClientAreCountedAsRequests() {
        Actor threads = scene.client();
        scene.times(6, 0, _ -> threads.take("ledger"));
        scene.run(20);
        assertThat(scene.findings().text(HANGING_HOLDER)).contains("6 requests of 1 client are blocked");
        assertThat(scene.findings().evidence(HANGING_HOLDER, "lostSeconds")).isBetween(119.0, 121.0);
    }

    @Test
    void aClientThatOnlyTriesHasNotWaited() {
        scene.client().trying().repeat("ledger", 0.1, 5);
        scene.run(77);
        assertThat(scene.findings().text(HANGING_HOLDER))
                .contains("15 tries without waiting were refused")
                .doesNotContain("waited");
    }

    @Test
    void clientsThatGaveUpLongAgoAreNotSaidToBeBlocked() {
        scene.clients(3).forEach(client -> client.waiting(15).take("ledger"));
        scene.run(300);
        assertThat(scene.findings().text(HANGING_HOLDER)).doesNotContain("are blocked");
    }
}
