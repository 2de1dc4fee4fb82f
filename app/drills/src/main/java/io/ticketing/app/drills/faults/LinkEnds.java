package io.ticketing.app.drills.faults;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.util.Optional;

/** The two nodes between which a link is cut, as the user names them. */
public record LinkEnds(NodeChoice one, NodeChoice other) {
    public static final LinkEnds DEFAULT = new LinkEnds(NodeChoice.LEADER, NodeChoice.FOLLOWER);

    /** Parses two of this many nodes with a comma between them. Returns empty if both are certainly the same node. */
    public static Optional<LinkEnds> parse(String text, int nodes) {
        String[] names = text.split(",", -1);
        if (names.length != 2) {
            return Optional.empty();
        }
        return NodeChoice.parse(names[0].strip(), nodes)
                .flatMap(one -> NodeChoice.parse(names[1].strip(), nodes).map(other -> new LinkEnds(one, other)))
                .filter(ends -> !ends.one.equals(ends.other) || ends.one.equals(NodeChoice.FOLLOWER));
    }

    /** Says what {@link #parse} accepts, as a part of a sentence. */
    public static Problem expected(int nodes) {
        return AppProblem.of("plan.is.link", nodes - 1);
    }

    /** Returns the text that {@link #parse} reads. */
    public String text() {
        return one.text() + ", " + other.text();
    }
}
