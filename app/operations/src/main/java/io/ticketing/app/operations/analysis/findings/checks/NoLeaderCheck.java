package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.nodes.NodeAbsences;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.NodeDisk;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.ObservedLeadership;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Finds a cluster in which none of the responding nodes knows a leader. */
final class NoLeaderCheck implements Check {
    /** How long a cluster must lack a leader to be reported. An ordinary failover takes less time. */
    static final long ELECTION_NANOS = 5 * SECOND;

    /** Starting all nodes of a new cluster takes less time than this. After it, the cluster is probably stuck. */
    private static final long FOUNDING_NANOS = 120 * SECOND;

    /** With slow disks, an ordinary election takes about this many flushes. It is no reason to wake somebody. */
    private static final int FLUSHES_OF_AN_ELECTION = 10;

    private static final long SLOWEST_ELECTION_NANOS = 30 * SECOND;

    private final NodeAbsences absences;
    private final AnsweringNodes counts;

    /**
     * When the cluster was founded, if most of its nodes were seen without data in the present time without a leader.
     * The last node may begin to report only after the first commit.
     */
    private OptionalLong foundedNanos = OptionalLong.empty();

    private long vouchedNanos = Long.MIN_VALUE;

    NoLeaderCheck(NodeAbsences absences, AnsweringNodes counts) {
        this.absences = absences;
        this.counts = counts;
    }

    @Override
    public void examine(CheckRound now) {
        Nodes nodes = now.state().nodes();
        nodes.voucher().ifPresent(node -> vouchedNanos = node.vouchedNanos());
        OptionalLong foundingNanos = foundingSince(nodes);
        if (absences.withoutLeaderSince(now.nanos()).isEmpty()) {
            foundedNanos = OptionalLong.empty();
        } else if (foundingNanos.isPresent() && starts(nodes).count() >= AnsweringNodes.majority(nodes)) {
            foundedNanos = foundingNanos;
        } else if (foundedNanos.isPresent()) {
            // A node that has run for long shows that the cluster is old, and that the empty ones have lost their data.
            foundedNanos =
                    LongStream.concat(foundedNanos.stream(), starts(nodes)).min();
        }
        OptionalLong noticedNanos = absences.withoutLeaderSince(now.nanos() - ELECTION_NANOS);
        if (noticedNanos.isEmpty()
                || !(nodes.link() instanceof Link.NoLeader none)
                || !none.claimed().isEmpty()) {
            return;
        }
        long sinceNanos = beginning(nodes.leadership(), noticedNanos.getAsLong());
        List<NodeState> away =
                nodes.all().stream().filter(node -> !node.isLive()).toList();
        int size = nodes.all().size();
        int answering = size - away.size();
        int missing = AnsweringNodes.majority(nodes) - answering;
        List<String> names = away.stream()
                .map(node -> NodeDownCheck.nameWithAddress(node, nodes))
                .toList();
        List<NodeDisk> disks = NodeDisk.where(nodes, disk -> disk.isSlow() || disk.fails());
        boolean areDisksToBlame = missing <= 0 && NodeDisk.areNeeded(disks, nodes);
        Severity severity = severity(foundingNanos, missing, now.nanos());
        if (severity == Severity.CRITICAL && areDisksToBlame && isSlowElection(disks, now.nanos() - sinceNanos)) {
            severity = Severity.WARNING;
        }
        Symptom symptom = new Symptom(FindingKind.NO_LEADER, "", severity, sinceNanos)
                .withSubject(away.stream().map(NodeState::name).collect(Collectors.joining(",")))
                .withLostTime(now.nanos() - sinceNanos)
                .withIntensity(missing)
                .count("nodes", size)
                .count("answering", answering)
                .count("majority", AnsweringNodes.majority(nodes))
                .seconds("withoutLeaderSeconds", now.nanos() - sinceNanos)
                .chart(() -> counts.chart(nodes, now.nanos()));
        List<NodeDisk> unopened = NodeDisk.where(nodes, NodeDisk::staysUnopened);
        List<NodeDisk> fatal = NodeDisk.lastSeenBad(away);
        if (areDisksToBlame) {
            blame(disks, symptom);
        } else if (missing <= 0 && NodeDisk.areNeeded(unopened, nodes)) {
            symptom.addSentence("leaderless.unopened", NodeDisk.names(unopened), unopened.size())
                    .withAdvice("leaderless.advice.unopened", NodeDisk.names(unopened));
        } else if (missing > 0 && !fatal.isEmpty()) {
            symptom.addSentence("leaderless.fatal", NodeDisk.names(fatal), fatal.size())
                    .withAdvice("leaderless.advice.fatal", NodeDisk.names(fatal), missing, names);
        } else if (foundingNanos.isPresent()) {
            symptom.addSentence("leaderless.first", answering, size).withAdvice("leaderless.advice.first");
        } else if (missing > 0 && away.stream().anyMatch(NodeState::lacksHistory)) {
            symptom.addSentence("leaderless.unrecorded", answering, size)
                    .withAdvice("leaderless.advice", missing, names);
        } else if (missing <= 0) {
            symptom.addSentence("leaderless.election", answering, size).withAdvice("leaderless.advice.election");
        } else {
            String sentence = away.stream().allMatch(absences::isStopped) ? "leaderless.stopped" : "leaderless.silent";
            symptom.addSentence(sentence, answering, size, missing).withAdvice("leaderless.advice", missing, names);
        }
        now.report(DiskDelay.addTo(symptom, disks));
    }

    private static boolean isSlowElection(List<NodeDisk> disks, long lastedNanos) {
        long expectedNanos = ELECTION_NANOS + FLUSHES_OF_AN_ELECTION * NodeDisk.longestFlushNanos(disks);
        // A leader stays for a while when its followers' disks hang, so the outage may be older than the election.
        return disks.stream().noneMatch(disk -> disk.fails() || disk.flushNanos() >= SLOWEST_ELECTION_NANOS)
                && lastedNanos < Math.min(expectedNanos, SLOWEST_ELECTION_NANOS);
    }

    private static void blame(List<NodeDisk> disks, Symptom symptom) {
        List<String> names = NodeDisk.names(disks);
        if (disks.stream().anyMatch(NodeDisk::hangs)) {
            symptom.addSentence("leaderless.hung", names, names.size()).withAdvice("disk.advice.hangs", names);
        } else if (disks.stream().anyMatch(NodeDisk::fails)) {
            symptom.addSentence("leaderless.writes", names, names.size()).withAdvice("disk.advice.fails", names);
        } else {
            symptom.addSentence("leaderless.slow", names, names.size()).withAdvice("leaderless.advice.slow", names);
        }
    }

    /**
     * An outage begins with the last sign of a leader, as it does in the list of leader changes and in the time without
     * service. If that sign is older, nothing was observed in between.
     */
    private long beginning(ObservedLeadership leadership, long noticedNanos) {
        long signNanos =
                Math.max(vouchedNanos, leadership.tenure().isPresent() ? leadership.seenNanos() : Long.MIN_VALUE);
        return signNanos >= noticedNanos - ELECTION_NANOS ? signNanos : noticedNanos;
    }

    private Severity severity(OptionalLong foundingNanos, int missing, long nowNanos) {
        if (foundingNanos.isPresent()) {
            return nowNanos - foundingNanos.getAsLong() < FOUNDING_NANOS ? Severity.NOTICE : Severity.WARNING;
        }
        // The first election may take several terms, and these commit entries before any leader has served.
        boolean isFirstElection =
                missing <= 0 && foundedNanos.isPresent() && nowNanos - foundedNanos.getAsLong() < FOUNDING_NANOS;
        return isFirstElection ? Severity.NOTICE : Severity.CRITICAL;
    }

    /**
     * Returns when the first of the answering nodes started, if nothing shows that the cluster ever had a leader. Every
     * leader commits an entry when it is elected.
     */
    private static OptionalLong foundingSince(Nodes nodes) {
        boolean hadLeader = nodes.leadership().tenure().isPresent()
                || nodes.all().stream()
                        .map(node -> node.facts().figures())
                        .anyMatch(figures -> figures.getCommitIndex() > 0 || figures.getAppliedIndex() > 0);
        return hadLeader ? OptionalLong.empty() : starts(nodes).min();
    }

    /** Returns when each of the nodes that report was started. */
    private static LongStream starts(Nodes nodes) {
        return nodes.all().stream()
                .filter(node -> node.isLive() && node.hasStatistics())
                .mapToLong(node -> node.facts().startNanos());
    }
}
