package io.ticketing.app.operations.support.doctor;

import io.ticketing.app.operations.analysis.health.Difference;
import io.ticketing.app.operations.analysis.health.NodeFact;
import io.ticketing.app.operations.analysis.health.ReportedHealth;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.problem.Problem;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports what the Cluster view shows about each node. These checks only warn, because the server still answers. */
final class HealthChecks {
    private static final String RESOURCES = "resources";
    private static final String SETTINGS = "settings";

    private HealthChecks() {}

    static void checkNode(NodeState node, DoctorResultBuilder results) {
        ReportedHealth health = new ReportedHealth(node, List.of(node));
        Problem facts = Problem.verbatim(Stream.of(NodeFact.values())
                .map(fact -> fact.title() + ": " + health.read(fact).text())
                .collect(Collectors.joining("; ")));
        List<String> advice = health.warnings().stream()
                .map(fact -> fact.title() + ": " + health.note(fact))
                .toList();
        if (!advice.isEmpty()) {
            results.warned(RESOURCES, facts, Problem.verbatim(String.join(" ", advice)));
        } else if (health.unknowns().isEmpty()) {
            results.passed(RESOURCES, facts);
        } else {
            results.skipped(RESOURCES, facts);
        }
    }

    static void compare(List<NodeState> nodes, DoctorResultBuilder results) {
        if (nodes.size() < 2 || nodes.stream().anyMatch(node -> node.isRelay() || !node.isOfCluster())) {
            return;
        }
        List<Difference> differences = Difference.among(ReportedHealth.of(nodes));
        Problem finding = differences.isEmpty()
                ? AppProblem.of("doctor.settings", nodes.size())
                : Problem.verbatim(
                        differences.stream().map(Difference::sentence).collect(Collectors.joining(" ")));
        if (differences.stream().anyMatch(Difference::needsLook)) {
            results.warned(SETTINGS, finding, AppProblem.of("doctor.settings.align"));
        } else {
            results.passed(SETTINGS, finding);
        }
    }
}
