package io.ticketing.app.drills.faults;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.util.Optional;
import java.util.function.Function;

/** The two nodes between which a link is cut, as the user names them. */
public record LinkEnds(NodeChoice one, NodeChoice other) {
    public static final LinkEnds DEFAULT = new LinkEnds(NodeChoice.LEADER, NodeChoice.FOLLOWER);

    /** Parses two of this many nodes with a comma between them. Returns empty if both are certainly the same node. */
    public static Optional<LinkEnds> parse(String text, int nodes) {
        return parse(text, name -> NodeChoice.parse(name, nodes));
    }

    /** Does the same as {@link #parse(String, int)}, with this parser of a node. */
    public static Optional<LinkEnds> parse(String text, Function<String, Optional<NodeChoice>> parser) {
        String[] names = text.split(",", -1);
        if (names.length != 2) {
            return Optional.empty();
        }
        return parser.apply(names[0].strip())
                .flatMap(one -> parser.apply(names[1].strip()).map(other -> new LinkEnds(one, other)))
                .filter(ends -> !ends.one.equals(ends.other)
                        || !(ends.one instanceof NodeChoice.Leader || ends.one instanceof NodeChoice.Slot));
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
