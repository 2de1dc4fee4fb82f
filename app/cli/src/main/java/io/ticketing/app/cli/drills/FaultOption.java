package io.ticketing.app.cli.drills;

import io.ticketing.app.cli.base.CommandPart;
import io.ticketing.app.drills.faults.ChosenFault;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.LinkEnds;
import io.ticketing.app.drills.faults.NetworkDelay;
import io.ticketing.app.drills.faults.NodeChoice;
import io.ticketing.problem.Problem;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that describe the fault of a failover drill, as a picocli mixin. */
final class FaultOption extends CommandPart {
    @Option(
            names = "--fault",
            paramLabel = "FAULT",
            description = {
                "What happens to the leader (default: sigkill, or by-hand with --attach):",
                "transfer: it hands leadership over.",
                "sigterm, sigkill, pause: it is stopped, killed or paused.",
                "cut-peers, cut-clients, cut: it is cut off from the other nodes, its clients or both.",
                "cut-sending, cut-hearing: its messages to, or from, the other nodes are held back.",
                "cut-link: its link to one follower is cut, or the link in --between.",
                "slow-network: its messages to and from the other nodes are late by --delay.",
                "slow-disk, full-disk: its disk is slow or full.",
                "by-hand: you cause the fault yourself."
            })
    private @Nullable Fault fault;

    @Option(
            names = "--between",
            paramLabel = "NODE,NODE",
            description =
                    "The ends of the link that cut-link cuts. Each is leader, follower or a node's number (default: leader,follower).")
    private @Nullable String between;

    @Option(
            names = "--delay",
            paramLabel = "TIME",
            description =
                    "The delay of slow-network in each direction, with its unit, from 1ms to 10s (default: 100ms).")
    private @Nullable String delay;

    /** Validates the options, and returns the fault for a cluster of this many nodes. */
    ChosenFault chosen(Fault otherwise, int nodes) {
        Fault kind = fault == null ? otherwise : fault;
        requireFault("--between", Fault.CUT_LINK);
        requireFault("--delay", Fault.SLOW_NETWORK);
        if (between != null) {
            return ChosenFault.cutLink(LinkEnds.parse(between, nodes)
                    .orElseThrow(() -> invalid("--between", LinkEnds.expected(nodes), between)));
        }
        if (delay != null) {
            return ChosenFault.slowNetwork(
                    NodeChoice.LEADER,
                    NetworkDelay.parse(delay).orElseThrow(() -> invalid("--delay", NetworkDelay.expected(), delay)));
        }
        return ChosenFault.of(kind, NodeChoice.LEADER);
    }

    private void requireFault(String option, Fault needed) {
        if (isGiven(option) && fault != needed) {
            throw usageError(option + " applies only to --fault " + needed.label() + ". Choose that fault, or remove "
                    + option + ".");
        }
    }

    private RuntimeException invalid(String option, Problem expected, @Nullable String typed) {
        return usageError(option + " must be " + expected + ", not \"" + typed + "\".");
    }
}
