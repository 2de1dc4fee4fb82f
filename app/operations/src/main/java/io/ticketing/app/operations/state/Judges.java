package io.ticketing.app.operations.state;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.observer.proto.Judge;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.KeyText;
import java.util.UUID;

/** Creates and names the identities under which monitors write the journal. This class is thread-safe. */
public final class Judges {
    private Judges() {}

    /** Returns a new identity for a monitor that an operator has started. */
    public static Judge ofOperator() {
        return Judge.newBuilder().setId(UUID.randomUUID().toString()).build();
    }

    /**
     * Returns a new identity for a monitor that a server runs itself.
     *
     * @param node the name of a cluster's node, or empty
     */
    public static Judge builtIn(String node) {
        return ofOperator().toBuilder().setBuiltIn(true).setNode(node).build();
    }

    /** Returns the subject of a sentence, such as "The monitor on 10.0.0.5", escaped for display. */
    public static Problem name(Judge judge) {
        if (!judge.getBuiltIn()) {
            return AppProblem.of("judge.host", KeyText.escaped(judge.getHost()));
        }
        return judge.getNode().isEmpty()
                ? AppProblem.of("judge.server")
                : AppProblem.of("judge.node", KeyText.escaped(judge.getNode()));
    }
}
