package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.engine.Check;
import io.ticketing.app.operations.analysis.findings.engine.CheckRound;
import io.ticketing.app.operations.analysis.findings.engine.Symptom;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.state.Divergence;
import io.ticketing.app.operations.state.NodeState;
import java.util.List;
import java.util.stream.Stream;

/** Finds nodes that have applied the same log entries but hold different locks. */
final class ReplicasDifferCheck implements Check {

    @Override
    public void examine(CheckRound now) {
        List<Divergence> all = now.state().nodes().divergences().all();
        if (all.isEmpty()) {
            return;
        }
        Divergence first = all.getFirst();
        // The node that differs from the most other nodes is the most likely to be wrong.
        boolean isOtherOdd = all.stream()
                        .filter(each -> each.concerns(first.other()))
                        .count()
                > all.stream().filter(each -> each.concerns(first.one())).count();
        String odd = NodeState.nameOf(isOtherOdd ? first.other() : first.one());
        List<String> others = all.stream()
                .filter(each -> each.concerns(isOtherOdd ? first.other() : first.one()))
                .flatMap(each -> Stream.of(each.one(), each.other()).map(NodeState::nameOf))
                .filter(name -> !name.equals(odd))
                .toList();
        now.report(new Symptom(FindingKind.REPLICAS_DIFFER, "", Severity.CRITICAL, now.nanos())
                .withSubject(odd)
                .addSentence("differ", odd, others, Formats.unsigned(first.appliedIndex()))
                .count("appliedIndex", first.appliedIndex())
                .withAdvice("differ.advice"));
    }
}
