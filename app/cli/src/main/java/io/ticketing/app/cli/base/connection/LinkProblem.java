package io.ticketing.app.cli.base.connection;

import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.MissingLeader;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import java.util.Optional;
import java.util.stream.Collectors;

/** Explains why a server, or the leader of a cluster, cannot be observed. */
public final class LinkProblem {
    private LinkProblem() {}

    /**
     * Returns the explanation. It is empty if the server is being observed or a connection attempt is still under way.
     */
    public static Optional<String> of(Nodes nodes) {
        return switch (nodes.link()) {
            case Link.NoLeader _ -> nodes.missingLeader().flatMap(missing -> of(nodes, missing));
            case Link.Lost _, Link.Refused _, Link.Silent _ ->
                Optional.of(nodes.all().stream()
                                .flatMap(node -> of(node).stream())
                                .distinct()
                                .collect(Collectors.joining(" "))
                        + adviceOnGuess(nodes));
            case Link.None _, Link.Connecting _, Link.Reading _, Link.Live _ -> Optional.empty();
        };
    }

    /** No client port tells where its observer port is. */
    private static String adviceOnGuess(Nodes nodes) {
        boolean mayBeWrongGuess = !nodes.hasAnyAnswered()
                && nodes.all().stream().allMatch(node -> node.endpoint().hasDefaultObserverPort());
        return mayBeWrongGuess ? " If the server runs with another observer port, give that with --observer." : "";
    }

    /** Returns whether the server, the leader or every node refused the connection, in which case there is no retry. */
    public static boolean isFinal(Nodes nodes) {
        return nodes.link() instanceof Link.Refused;
    }

    private static Optional<String> of(Nodes nodes, MissingLeader missing) {
        return switch (missing) {
            case MissingLeader.Undecided _ -> Optional.empty();
            case MissingLeader.Unreachable unreachable -> leaderProblem(nodes, unreachable.leader());
            case MissingLeader.NoneElected _,
                    MissingLeader.NoMajority _,
                    MissingLeader.Unrecorded _,
                    MissingLeader.NotSeenByRelay _ ->
                Optional.of(missing.problem().toString());
        };
    }

    private static Optional<String> leaderProblem(Nodes nodes, String leader) {
        return nodes.all().stream()
                .filter(node -> node.name().equals(leader))
                .findFirst()
                .flatMap(node -> of(node).map(why -> "The leader " + leader + " cannot be observed: " + why
                        + (node.isRefused() || node.tooOld().isPresent()
                                ? ""
                                : " If it is running, open its observer port with serve --observer.")));
    }

    static Optional<String> of(NodeState node) {
        return switch (node.link()) {
            case Link.Lost lost -> Optional.of(lost.reason().toString());
            case Link.Refused refused -> Optional.of(refused.problem().toString());
            case Link.Silent _ -> Optional.of(node.id() + " has stopped responding.");
            case Link.None _, Link.Connecting _, Link.Reading _, Link.Live _, Link.NoLeader _ -> Optional.empty();
        };
    }
}
