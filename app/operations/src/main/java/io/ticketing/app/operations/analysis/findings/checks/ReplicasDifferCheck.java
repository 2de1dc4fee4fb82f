package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.state.Divergence;
import io.ticketing.app.operations.state.NodeState;
import java.util.List;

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
        List<String> ofOne = differingFrom(first.one(), all);
        List<String> ofOther = differingFrom(first.other(), all);
        boolean isOtherOdd = ofOther.size() > ofOne.size();
        String odd = NodeState.nameOf(isOtherOdd ? first.other() : first.one());
        now.report(new Symptom(FindingKind.REPLICAS_DIFFER, "", Severity.CRITICAL, now.nanos())
                .withSubject(odd)
                .addSentence("differ", odd, isOtherOdd ? ofOther : ofOne, Formats.unsigned(first.appliedIndex()))
                .count("appliedIndex", first.appliedIndex())
                .withAdvice("differ.advice"));
    }

    private static List<String> differingFrom(int slot, List<Divergence> all) {
        return all.stream()
                .filter(each -> each.concerns(slot))
                .map(each -> NodeState.nameOf(each.one() == slot ? each.other() : each.one()))
                .toList();
    }
}
