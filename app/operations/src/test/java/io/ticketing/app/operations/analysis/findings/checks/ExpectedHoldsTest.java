package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.DEAD_HOLDER;
import static io.ticketing.app.operations.analysis.findings.FindingKind.HANGING_HOLDER;

import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the declarations which "This is expected" proposes quiet a finding about one hold. */
class ExpectedHoldsTest {
    private final Scene scene = new Scene();
    private final Actor holder = scene.usuallyHeld("ledger", 0.1);

    @BeforeEach
    void take() {
        holder.take("ledger");
        scene.run(1);
    }

    @Test
    void twiceTheHoldQuietsAHangingHolderThatOthersTry() {
        scene.client().trying().repeat("ledger", 0.1, 2);
        scene.run(25);
        scene.findings().assertWarnings(HANGING_HOLDER);
        scene.declareHold("ledger", 60);
        scene.run(2);
        scene.findings().assertCalm();
        scene.declare("ledger", Expectation.NONE);
        scene.run(2);
        scene.findings().assertWarnings(HANGING_HOLDER);
    }

    @Test
    void twiceTheHoldQuietsAHangingHolderWithAQueue() {
        scene.queue(2, "ledger");
        scene.run(25);
        scene.findings().assertWarnings(HANGING_HOLDER);
        scene.declareHold("ledger", 60);
        scene.run(20);
        scene.findings().assertCalm();
    }

    @Test
    void aLeaderQuietsAHangingHolderWhoseStandbysTimeOut() {
        scene.clients(3).forEach(client -> client.waiting(5).repeat("ledger", 0.1, 1));
        scene.run(60);
        scene.findings().assertWarnings(HANGING_HOLDER);
        scene.declare("ledger", KeyUse.LEADER);
        scene.run(2);
        scene.times(12, 5, _ -> scene.findings().assertCalm());
    }

    @Test
    void aMarkerQuietsADeadHolder() {
        holder.crash();
        scene.client().trying().repeat("ledger", 0.1, 2);
        scene.run(25);
        scene.findings().assertWarnings(DEAD_HOLDER);
        scene.declare("ledger", KeyUse.MARKER);
        scene.run(2);
        scene.findings().assertCalm();
    }

    @Test
    void aDeadHolderTellsTheHoldThatTheProposalDoubles() {
        holder.crash();
        scene.queue(2, "ledger");
        scene.run(25);
        scene.declareHold("ledger", Math.round(2 * scene.findings().evidence(DEAD_HOLDER, "heldSeconds")));
        scene.run(20);
        scene.findings().assertCalm();
    }

    @Test
    void twiceTheHoldQuietsAHangThatRecurs() {
        holder.release();
        scene.run(1);
        scene.times(7, 30, _ -> {
            holder.hold("ledger", 14);
            scene.run(1);
            scene.clients(3).forEach(client -> client.waiting(12).take("ledger"));
        });
        scene.findings().assertWarnings(FindingKind.SLOWDOWN);
        scene.declareHold("ledger", 30);
        scene.run(20);
        scene.findings().assertCalm();
    }
}
