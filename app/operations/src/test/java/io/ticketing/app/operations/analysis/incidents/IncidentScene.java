package io.ticketing.app.operations.analysis.incidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Measure;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.Service;
import java.util.List;

/** The traffic and the assertions that the tests of the rule share. Durations are in seconds. */
abstract class IncidentScene {
    static final String KEY = "stock:count";

    Scene scene = new Scene();

    /** Starts four clients that share a key without trouble, and lets them work for a minute. */
    List<Actor> steadyClients(String key, int waitSeconds) {
        List<Actor> clients = scene.clients(4);
        scene.times(4, 0.25, number -> clients.get(number).waiting(waitSeconds).repeat(key, 0.05, 1));
        scene.run(59);
        return clients;
    }

    /** Lets a client take a key and keep it. */
    static Actor hang(Actor client, String key, int leaseSeconds) {
        client.stop();
        client.waiting(10).leasing(leaseSeconds).take(key);
        return client;
    }

    static void changeWork(List<Actor> clients, String key, double holdSeconds, double pauseSeconds) {
        clients.forEach(Actor::stop);
        clients.forEach(client -> client.repeat(key, holdSeconds, pauseSeconds));
    }

    void assertNoPageFor(int seconds) {
        scene.times(
                seconds / 5,
                5,
                round -> assertThat(scene.incidents())
                        .as("after %d s", 5 * round)
                        .isEmpty());
        assertThat(scene.incidents()).isEmpty();
    }

    /** Returns the only incident after this time. */
    Incident pageAfter(int seconds) {
        scene.run(seconds);
        assertThat(scene.incidents()).as("%s", scene.findings()).hasSize(1);
        return scene.incidents().getFirst();
    }

    /** Asserts that an incident stays the only one, and keeps its subject and its beginning. */
    void assertStaysOpenFor(Incident incident, int seconds) {
        for (int round = 0; round < seconds / 10; round++) {
            scene.run(10);
            assertThat(scene.incidents())
                    .as("after %d s", 10 * round + 10)
                    .singleElement()
                    .returns(incident.subject(), Incident::subject)
                    .returns(
                            incident.record().sinceNanos(),
                            open -> open.record().sinceNanos());
        }
    }

    static Measure measureOf(Incident incident) {
        return incident.harm().orElseThrow().measure();
    }

    static NameRow row(String prefix, String addresses, String team) {
        return new NameRow(prefix, addresses, new Service(team + "-service", team, "", ""));
    }

    static NameTable names(NameRow... rows) {
        return new NameTable(List.of(rows));
    }
}
