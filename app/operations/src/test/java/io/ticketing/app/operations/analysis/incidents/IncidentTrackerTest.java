package io.ticketing.app.operations.analysis.incidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.replay.RecordingAssessor;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncidentTrackerTest extends IncidentScene {

    @Test
    void anIncidentKeepsItsIdentityThroughAPauseAndAChangeOfCause() {
        List<Actor> clients = steadyClients(KEY, 2);
        Actor hung = hang(clients.getFirst(), KEY, 600);
        Incident first = pageAfter(80);
        assertThat(first.cause().map(Finding::kind)).contains(FindingKind.HANGING_HOLDER);

        hung.release();
        assertStaysOpenFor(first, 240);
        assertThat(pageAfter(0).isPresent()).isFalse();

        hang(clients.getLast(), KEY, 600);
        scene.run(1);
        clients.getLast().crash();
        assertStaysOpenFor(first, 60);
        assertThat(pageAfter(0).cause().map(Finding::kind)).contains(FindingKind.DEAD_HOLDER);
        assertThat(pageAfter(0).culprits()).containsExactly("10.0.3.4");
    }

    @Test
    void anIncidentEndsFiveToEightMinutesAfterItsTrouble() {
        Actor hung = hang(steadyClients(KEY, 2).getFirst(), KEY, 600);
        Incident incident = pageAfter(80);
        hung.release();

        assertStaysOpenFor(incident, 300);
        scene.run(180);
        assertThat(scene.incidents()).isEmpty();
    }

    @Test
    void theLastHarmOfACauseThatHasEndedIsNotCalledUnexplained() {
        Actor hung = hang(steadyClients(KEY, 2).getFirst(), KEY, 600);
        pageAfter(85);
        hung.release();
        scene.run(90);

        assertThat(scene.findings().assertWarnings().endedKinds()).containsExactly(FindingKind.HANGING_HOLDER);
    }

    @Test
    void blindTimeEndsNothing() {
        Actor hung = hang(steadyClients(KEY, 2).getFirst(), KEY, 600);
        pageAfter(80);

        scene.setReachable(false);
        hung.release();
        scene.run(600);
        assertThat(scene.incidents()).extracting(Incident::subject).containsExactlyInAnyOrder(KEY, "");

        scene.setReachable(true);
        scene.run(360);
        assertThat(scene.incidents()).isEmpty();
    }

    @Test
    void aCriticalFindingPagesAtOnce() {
        scene.run(1);
        Actor late = hang(scene.client(), KEY, 1);
        scene.run(2);
        scene.client().take(KEY);
        scene.run(1);
        late.release();

        assertThat(pageAfter(3)).returns(KEY, Incident::subject).returns(true, Incident::isCritical);
    }

    @Test
    void anOutageIsOneIncidentWithoutATeam() {
        scene = Scene.ofCluster();
        steadyClients(KEY, 2);
        steadyClients("mail:send", 600);
        scene.failOver(120);

        Incident outage = pageAfter(100);
        assertThat(outage.subject()).isEmpty();
        assertThat(outage.teams(names(row("stock:", "10.0.3.0/24", "Shop")))).isEmpty();
        assertStaysOpenFor(outage, 240);
    }

    @Test
    void theLocksThatAFailoverStrandsAreTheServicesIncident() {
        scene = Scene.ofCluster();
        List<Actor> stock = steadyClients(KEY, 2);
        List<Actor> mail = steadyClients("mail:send", 2);
        hang(stock.getFirst(), KEY, 600);
        hang(mail.getFirst(), "mail:send", 600);
        scene.run(0.1);
        scene.failOver(2);

        assertThat(pageAfter(120).subject()).isEmpty();
    }

    @Test
    void theTeamThatSuffersIsCalledAndTheCulpritsIsNamed() {
        steadyClients(KEY, 2);
        hang(scene.client(), KEY, 600);
        Incident incident = pageAfter(80);
        NameRow ofKeys = row("stock:", "", "Warehouse");
        NameTable names = names(ofKeys, row("", "10.0.3.0/24", "Shop"), row("", "10.0.3.5/32", "Reports"));

        assertThat(incident.teams(names)).containsExactly("Shop");
        assertThat(incident.teams(names(ofKeys))).containsExactly("Warehouse");
        assertThat(new IncidentFormatter(
                                names, new ClockMapping(incident.record().lastNanos(), 0))
                        .summary(incident))
                .contains("10.0.3.5", "The culprit belongs to the team Reports.");
    }

    @Test
    void patternsOfDifferentServicesHaveTheirOwnIncidents() {
        List<Actor> stock = steadyClients(KEY, 2);
        List<Actor> mail = steadyClients("mail:send", 2);
        hang(stock.getFirst(), KEY, 600);
        hang(mail.getFirst(), "mail:send", 600);
        scene.run(80);

        assertThat(scene.incidents()).extracting(Incident::subject).containsExactlyInAnyOrder(KEY, "mail:send");
    }

    @Test
    void patternsWithOnePrefixShareAnIncident() {
        scene.declare(names(row("stock:", "", "Warehouse")));
        List<Actor> counters = steadyClients(KEY, 2);
        List<Actor> movers = steadyClients("stock:move:7:out", 2);
        hang(counters.getFirst(), KEY, 600);
        hang(movers.getFirst(), "stock:move:7:out", 600);

        pageAfter(80);
    }

    @ParameterizedTest
    @CsvSource({"true, true, 1", "true, false, 2", "false, true, 2"})
    void patternsShareAnIncidentIfTheSameHostsSufferBehindTheSameHolder(
            boolean haveSameHosts, boolean haveSameHolder, int incidents) {
        List<Actor> stock = steadyClients(KEY, 2);
        changeWork(
                (haveSameHosts ? stock : scene.clients(4))
                        .stream().map(client -> client.fork().waiting(2)).toList(),
                "mail:send",
                0.05,
                1);
        scene.run(30);
        Actor holder = hang(scene.client(), KEY, 600);
        hang(haveSameHolder ? holder : scene.client(), "mail:send", 600);
        scene.run(80);

        assertThat(scene.incidents()).hasSize(incidents);
    }

    @Test
    void aRecordingHasTheSameIncidents(@TempDir Path folder) throws IOException {
        scene.recorded();
        Actor hung = hang(steadyClients(KEY, 2).getFirst(), KEY, 600);
        List<String> live = new ArrayList<>();
        scene.times(120, 5, round -> {
            noteChange(live, scene.incidents());
            if (round == 20) {
                hung.release();
            }
        });
        scene.record(folder.resolve("hang.rec"));

        List<String> replayed = new ArrayList<>();
        try (Recording recording = Recording.open(folder.resolve("hang.rec"))) {
            RecordingAssessor.follow(
                    recording,
                    DeclaredKeys.NONE,
                    List.of(),
                    (analysis, _) -> noteChange(replayed, analysis.incidents()));
        }
        assertThat(replayed).hasSizeGreaterThan(3).isEqualTo(live);
    }

    private static void noteChange(List<String> states, List<Incident> incidents) {
        String state = incidents.stream()
                .map(each -> each.subject() + " " + each.isPresent() + " " + each.culprits() + " " + measureOf(each))
                .collect(Collectors.joining());
        if (states.isEmpty() || !states.getLast().equals(state)) {
            states.add(state);
        }
    }

    @Test
    void aCulpritWhoseOwnThreadsSufferGetsTheIncident() {
        Actor host = scene.client();
        scene.times(4, 0.25, _ -> host.fork().waiting(2).repeat(KEY, 0.05, 1));
        scene.run(60);
        hang(host, KEY, 600);

        assertThat(pageAfter(90).teams(names(row("", "10.0.3.1/32", "Shop")))).containsExactly("Shop");
    }

    @Test
    void harmThatOutlastsItsStrandedLockLeavesTheServicesIncident() {
        scene = Scene.ofCluster();
        List<Actor> stock = steadyClients(KEY, 2);
        List<Actor> mail = steadyClients("mail:send", 2);
        hang(stock.getFirst(), KEY, 900);
        hang(mail.getFirst(), "mail:send", 900);
        scene.run(0.1);
        scene.failOver(2);
        pageAfter(120);

        scene.person().releaseFor(mail.getFirst());
        scene.run(5);
        hang(mail.getLast(), "mail:send", 900);
        scene.run(120);

        assertThat(scene.incidents()).extracting(Incident::subject).containsExactlyInAnyOrder("", "mail:send");
    }

    @Test
    void patternsShareAnIncidentBehindAHostWhoseProcessesKeepCrashing() {
        List<Actor> stock = steadyClients(KEY, 2);
        changeWork(stock.stream().map(client -> client.fork().waiting(2)).toList(), "mail:send", 0.05, 1);
        scene.run(30);

        for (String key : List.of(KEY, "mail:send")) {
            Actor process = hang(stock.getFirst().fork(), key, 600);
            scene.run(1);
            process.crash();
        }

        pageAfter(80);
    }

    @Test
    void twoHoldersPageTheTeamAlthoughTheServiceIsToBlameForItsOtherHarm() {
        scene = Scene.ofCluster();
        Actor late = hang(steadyClients(KEY, 2).getFirst(), KEY, 200);
        scene.run(0.1);
        scene.failOver(2);
        assertThat(pageAfter(120).subject()).isEmpty();

        scene.run(100);
        late.release();
        scene.run(3);

        assertThat(scene.incidents())
                .filteredOn(Incident::isCritical)
                .extracting(Incident::subject)
                .containsExactly(KEY);
    }

    @Test
    void oneLongHoldThatWasReleasedMakesNoCulprit() {
        steadyClients(KEY, 2);
        scene.client().hold(KEY, 75);

        assertThat(pageAfter(100).harm().map(Suffering::holder)).contains("");
    }
}
