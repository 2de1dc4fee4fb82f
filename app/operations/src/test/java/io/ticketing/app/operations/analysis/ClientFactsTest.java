package io.ticketing.app.operations.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.ticketing.app.operations.analysis.client.ClientScope;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.client.SubjectNames;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.app.operations.testing.ScriptedLocks;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClientFactsTest {
    private static final long SECOND = Observed.SECOND;
    private static final long MILLI = SECOND / 1_000;
    private static final NameTable NAMES = new NameTable(List.of(
            new NameRow("manifest:", "10.0.3.1-10.0.3.2", new Service("customs", "", "", "")),
            new NameRow("", "10.0.3.3", new Service("labels", "", "", "")),
            new NameRow("seen:", "", Service.NONE, "", Expectation.of(KeyUse.MARKER)),
            new NameRow("", "", Service.NONE, "scheduler", Expectation.of(KeyUse.LEADER))));

    private final InsightFixture analysis = new InsightFixture();
    private final ScriptedLocks locks = new ScriptedLocks(10_000 * SECOND);

    private ClientFacts factsOf(String client) {
        InsightQuery query = InsightQuery.DEFAULT
                .withClient(Optional.of(new ClientScope(Subject.OfClient.of(client), NAMES)))
                .withDeclared(NAMES.declared());
        return analysis.of(locks, query).clientFacts();
    }

    private ClientFacts.Risk riskOf(String client) {
        return factsOf(client).riskAt(locks.script.now, true);
    }

    @Test
    void aServiceHoldsKeysWheneverOneOfItsHostsDoes() {
        locks.hold(3, "manifest:0").release("manifest:0");
        for (int minute = 0; minute < 150; minute++) {
            locks.hold(1, "manifest:1")
                    .after(10)
                    .hold(2, "manifest:2")
                    .after(20)
                    .release("manifest:1");
            locks.after(10).release("manifest:2").after(20);
        }
        locks.hold(3, "manifest:0").release("manifest:0");

        ClientFacts customs = factsOf("customs");

        assertThat(60 * customs.usual().share().orElseThrow()).isCloseTo(40, within(0.5));
        assertThat(customs.usual().observedNanos()).isEqualTo(3_600 * SECOND);
        assertThat(customs.hosts()).containsExactly("10.0.3.1", "10.0.3.2");
        assertThat(customs.others()).containsExactly("labels");
        assertThat(customs.worstAt(0).orElseThrow().lockedNanosAt(0)).isEqualTo(600 * SECOND);
        assertThat(riskOf("customs")).isEqualTo(ClientFacts.Risk.PAUSED);
        assertThat(60 * factsOf("10.0.3.1").usual().share().orElseThrow()).isCloseTo(30, within(0.5));
        assertThat(riskOf("custmos")).isEqualTo(ClientFacts.Risk.UNSEEN);
    }

    @Test
    void shortHoldsKeepOneRowAndTheirClientNeverLooksSafe() {
        locks.hold(3, "other").after(1_000);
        for (int second = 0; second < 300; second++) {
            locks.hold(1, "manifest:" + second).script.after(100 * MILLI);
            locks.release("manifest:" + second).script.after(900 * MILLI);
        }

        ClientFacts between = factsOf("customs");
        assertThat(riskOf("customs")).isEqualTo(ClientFacts.Risk.ACTIVE);
        locks.hold(1, "manifest:7").after(1);
        ClientFacts during = factsOf("customs");

        assertThat(between.now().held()).isZero();
        assertThat(60 * between.usual().share().orElseThrow()).isCloseTo(6, within(2.0));
        assertThat(during.now().held()).isOne();
        assertThat(List.of(between, during))
                .allSatisfy(facts -> assertThat(facts.rows())
                        .extracting(ClientFacts.Row::subject)
                        .containsExactly(new Subject.OfPattern(new KeyPattern("manifest:*"))));
    }

    @Test
    void aLongHoldHasItsOwnRowAndMarkersCostNothing() {
        locks.hold(1, "manifest:1")
                .hold(1, "scheduler")
                .hold(1, "seen:1")
                .hold(2, "seen:2")
                .queue(3, "manifest:1")
                .after(60);

        ClientFacts facts = factsOf("customs");

        assertThat(facts.rows())
                .extracting(
                        row -> SubjectNames.name(row.subject()),
                        row -> row.lockedNanosAt(locks.script.now),
                        ClientFacts.Row::others)
                .containsExactly(
                        tuple("scheduler", 540 * SECOND, List.of()),
                        tuple("seen:*", 0L, List.of()),
                        tuple("manifest:1", 540 * SECOND, List.of("labels")));
        assertThat(facts.now().held()).isEqualTo(2);
        assertThat(riskOf("10.0.3.2")).isEqualTo(ClientFacts.Risk.HARMLESS);
    }

    @Test
    void aLockWithoutAnAddressLeavesTheRiskOpen() {
        locks.hold(1, "manifest:1").inherit().after(60);

        assertThat(riskOf("customs")).isEqualTo(ClientFacts.Risk.UNKNOWN);
    }
}
