package io.ticketing.app.operations.analysis.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.Assessment;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.checks.ReportingNodes;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class BriefTest {
    private final Scene scene = new Scene();

    private static List<Subject> links(LinkedText text) {
        return text.parts().stream().flatMap(part -> part.subject().stream()).toList();
    }

    @Test
    void theLeadLinksHolderAndKey() {
        scene.usuallyHeld("ledger", 0.1).take("ledger");
        scene.run(1);
        scene.queue(3, "ledger");
        scene.run(40);

        Brief brief = scene.findings().assertOffers("ledger").brief(FindingKind.HANGING_HOLDER);

        assertThat(brief.lead().plain()).matches("10.0.3.1 has held ledger for 4\\d.s.");
        assertThat(links(brief.lead()))
                .containsExactly(new Subject.OfAddress("10.0.3.1"), new Subject.OfKey(Key.of("ledger")));
        assertThat(brief.caveats()).isEqualTo(LinkedText.EMPTY);
        assertThat(brief.rest().plain()).contains("usual hold time", "3 clients are blocked");
    }

    @Test
    void aReleaseIsOfferedTogetherWithItsCaveats() {
        scene.declareHold("ledger", 5);
        scene.client().take("ledger");
        scene.run(1);
        scene.queue(30, "ledger");
        scene.run(40);

        Brief brief = scene.findings().assertOffers("ledger").brief(FindingKind.HANGING_HOLDER);

        assertThat(brief.caveats().plain()).startsWith("The table of names expects at most");
    }

    @Test
    void theLeadNamesTheCulpritThatALaterSentenceNames() {
        scene.client().nest("a", "b");
        scene.client().nest("b", "a");
        scene.run(20);

        Brief brief = scene.findings().brief(FindingKind.DEADLOCK);

        assertThat(brief.lead().plain())
                .matches("2 clients wait for each other over . and .; 10.0.3.. and 10.0.3.. are involved.");
        assertThat(brief.rest().plain()).doesNotContain("involved");
    }

    @Test
    void theHeadlineSaysNothingOfBlindSpotsUntilThereAreSome() {
        scene.usuallyHeld("ledger", 0.1);
        assertThat(blindSpots()).isEmpty();

        scene.restart(20);
        scene.run(40);

        assertThat(blindSpots())
                .as("the gravest one alone, because a banner has at most two sentences")
                .matches("In the last \\d.*, there was no service for up to 2[01].s\\.");
    }

    private String blindSpots() {
        Assessment assessment = scene.assess();
        return new FindingFormatter(NameTable.EMPTY, assessment.at())
                .blindSpots(assessment.diagnosis().scope());
    }

    private void assertLead(FindingKind kind, String english, String german) {
        var _ = scene.findings().assertWarnings(kind);
        assertLead(() -> scene.findings().brief(kind), english, german);
    }

    private static void assertLead(Supplier<Brief> brief, String english, String german) {
        assertThat(brief.get().lead().plain().replace('\u00a0', ' ')).matches(english);
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.GERMAN);
        try {
            assertThat(brief.get().lead().plain().replace('\u00a0', ' ')).matches(german);
        } finally {
            Locale.setDefault(before);
        }
    }

    @Test
    void aSlowClientIsNamed() {
        scene.client().repeat("invoice", 3, 0.01);
        scene.clients(5).forEach(client -> client.repeat("invoice", 0.05, 0.01));
        scene.run(60);

        assertLead(
                FindingKind.SLOW_CLIENT,
                "10.0.3.1 holds invoice for 3 s, while 5 other clients need only 5.* ms.",
                "10.0.3.1 hält invoice 3 s lang, 5 andere Clients dagegen 5.* ms lang.");
    }

    @Test
    void aSlowdownBlamesNoSingleClient() {
        List<Actor> clients = scene.clients(4);
        scene.times(240, 0.5, turn -> clients.get(turn % 4).hold("order:" + turn / 4, turn < 120 ? 0.1 : 2));

        assertLead(
                FindingKind.SLOWDOWN,
                "Holds of order:. take 2 s instead of 1.. ms, on 4 clients.",
                "order:. wird 2 s statt 1.. ms lang gehalten, und zwar von 4 Clients.");
    }

    @Test
    void unreleasedLocksNameTheirHolder() {
        Actor worker = scene.client().leasing(5);
        scene.times(20, 2, _ -> worker.hold("emails", 0.1));
        Actor forgetful = scene.client().leasing(5);
        scene.times(3, 9, _ -> {
            forgetful.take("emails");
            scene.run(1);
            worker.hold("emails", 0.1);
        });

        assertLead(
                FindingKind.UNRELEASED_LOCKS,
                "From .* on, 3 locks on emails .* were never released, .*; they were held by 10.0.3.2.",
                "Ab .* wurden 3 Sperren auf emails, .* nie freigegeben .*; sie wurden von 10.0.3.2 gehalten.");
    }

    @Test
    void degradedRequestsNameTheHolderThatTheyWaitedFor() {
        List<Actor> clients = scene.clients(7);
        // With this declaration, the holder is no slow client.
        scene.declareHold("customer:*", 5);
        scene.times(180, 0.25, id -> {
            clients.get(id % 10 < 9 ? 0 : 1).hold("customer:" + id, id % 10 < 9 ? 1.5 : 0.3);
            scene.run(0.25);
            clients.get(2 + id % 5).waiting(1).hold("customer:" + id, 0.1);
        });

        assertLead(
                FindingKind.DEGRADED,
                ".. % of the requests for customer:. time out; [\\d.]+ % of the waiting was behind holds of 10.0.3.1. That is measured over the last 30 s.",
                "Bei .. % der Anfragen nach customer:. läuft die Wartezeit ab; [\\d,]+ % der Wartezeit entfielen auf Sperren von 10.0.3.1. Das ist über die letzten 30 s gemessen.");
    }

    @Test
    void theOperatorsOwnLockIsToldAsTheirs() {
        Actor operator = scene.usuallyHeld("stock", 0.1);
        operator.take("stock");
        scene.run(2);
        scene.adopt(operator);
        scene.queue(3, "stock");
        scene.run(30);

        assertLead(FindingKind.OWN_LOCK, "You hold stock, and 3 are waiting.", "Sie halten stock, und 3 warten.");
    }

    @Test
    void aThresholdNamesItsKey() {
        scene.watch("waiters>3");
        scene.usuallyHeld("ledger", 0.1).take("ledger");
        scene.run(1);
        scene.queue(4, "ledger");
        scene.run(7);

        assertLead(
                FindingKind.THRESHOLD,
                "The queue of ledger has exceeded the threshold waiters>3, with up to 4 waiters.",
                "Die Warteschlange von ledger hat die Schwelle waiters>3 überschritten: bis zu 4 Wartende.");
    }

    @Test
    void refusedConnectionsNameTheirHost() {
        ReportingNodes nodes = new ReportingNodes(3, false);
        nodes.figures
                .get(2)
                .setConnectionsRefused(10)
                .addRecentRefusalsBuilder()
                .setHost("10.0.9.1")
                .setReason(ConnectionRefusal.CONNECTION_REFUSAL_TOKEN)
                .setCount(10)
                .setFirstUptimeMillis(nodes.uptimeMillis())
                .setLastUptimeMillis(nodes.uptimeMillis());
        nodes.run(2);

        assertLead(
                () -> new FindingFormatter(NameTable.EMPTY, new ClockMapping(0, 0))
                        .brief(nodes.diagnosis().active().getFirst()),
                "From .*, 10 connections were refused for a wrong or missing client token; they came from 10.0.9.1.",
                "Von .* wurden 10 Verbindungen wegen eines falschen oder fehlenden Client-Tokens abgewiesen; sie kamen von 10.0.9.1.");
    }
}
