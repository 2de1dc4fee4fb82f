package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.Variant;
import io.ticketing.app.operations.analysis.findings.stored.StoredDiagnosis;
import io.ticketing.app.operations.analysis.nodes.ConnectionRefusals.Reason;
import io.ticketing.app.operations.analysis.nodes.HungLoops;
import io.ticketing.app.operations.analysis.nodes.NodeAbsences;
import io.ticketing.app.operations.state.CommitStall;
import io.ticketing.app.operations.state.NodeDisk;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import java.util.List;
import java.util.Optional;

/** Finds a single server or a leader that answers its observers but serves nobody, and names the cause that the reports show. */
final class StalledCheck implements Check {

    private static final String REFUSED = "refusedConnections";
    private static final String TOKEN_ADVICE = "stalled.advice.token";

    /** Storage that switches to another path is back within this time, and so is a server that pauses for its heap. */
    static final long LASTING_NANOS = 30 * SECOND;

    /** A server that was paused reports the pause as a stall, until its other threads have run. That takes less time than this. */
    private static final long WAKING_NANOS = 3 * SECOND;

    private final NodeAbsences absences;
    private final HungLoops loops = new HungLoops();
    private final LockOut lockOut = new LockOut();
    private boolean wasEverSeen;
    private long unseenNanos = Long.MIN_VALUE;

    StalledCheck(NodeAbsences absences) {
        this.absences = absences;
    }

    @Override
    public void examine(CheckRound now) {
        Nodes nodes = now.state().nodes();
        boolean isSeen = nodes.server().isPresent();
        wasEverSeen |= isSeen;
        if (wasEverSeen && !isSeen) {
            unseenNanos = now.nanos();
        }
        loops.find(nodes, absences, now.nanos()).ifPresent(hang -> now.report(describe(hang, now)));
        if (lockOut.canResume()) {
            StoredDiagnosis.of(now.state().journal())
                    .filter(last -> last.isRecentAt(now.nanos()))
                    .flatMap(StalledCheck::lockOutIn)
                    .ifPresent(lockOut::resume);
        }
        Optional<CommitStall> stall = CommitStall.of(nodes).filter(_ -> unseenNanos <= now.nanos() - WAKING_NANOS);
        stall.ifPresent(found -> now.report(describe(found, nodes)));
        // A stall explains why requests stop, but not a lock-out that was there before it. Each needs its own answer.
        nodes.server()
                .ifPresent(server -> lockOut.find(server, now.account(), unseenNanos, now.nanos())
                        .filter(refusals -> stall.stream()
                                .allMatch(found ->
                                        found.sinceNanos() - refusals.sinceNanos() >= CommitStall.NOTICED_NANOS))
                        .ifPresent(refusals -> now.report(describe(refusals, server))));
    }

    /** Reads back what is reported of a critical lock-out. */
    private static Optional<LockOut.Refusals> lockOutIn(StoredDiagnosis last) {
        return last.ofKind(FindingKind.STALLED)
                .filter(stored ->
                        stored.isActive() && stored.severity() == Severity.CRITICAL && stored.is(Variant.LOCK_OUT))
                .findFirst()
                .map(stored -> new LockOut.Refusals(
                        stored.advice().name().equals(TOKEN_ADVICE) ? Reason.TOKEN : Reason.TLS,
                        stored.evidence().getOrDefault(REFUSED, 0).longValue(),
                        stored.sinceNanos(),
                        last.atNanos()));
    }

    private static Symptom describe(LockOut.Refusals refusals, NodeState server) {
        long lastedNanos = refusals.lastedNanos();
        return symptom(Variant.LOCK_OUT.sentence(), refusals.sinceNanos(), lastedNanos)
                .withSubject(server.name())
                .addSentence(
                        Variant.LOCK_OUT.sentence(), server.name(), FindingMessage.span(lastedNanos), refusals.count())
                .count(REFUSED, refusals.count())
                .withAdvice(refusals.reason() == Reason.TOKEN ? TOKEN_ADVICE : "stalled.advice.handshake");
    }

    private static Symptom describe(HungLoops.Hang hang, CheckRound now) {
        NodeState server = hang.server();
        long lastedNanos = now.nanos() - hang.sinceNanos();
        boolean keepsLocks = server.isOfCluster() || server.facts().welcome().getKeepsLocks();
        return symptom("", hang.sinceNanos(), lastedNanos)
                .withSubject(server.name())
                .addSentence("stalled.loop", server.name(), FindingMessage.span(lastedNanos))
                .withAdvice(keepsLocks ? "stalled.advice.loop" : "stalled.advice.memory", server.name());
    }

    private static Symptom describe(CommitStall stall, Nodes nodes) {
        String server = stall.server().name();
        Object lasted = FindingMessage.span(stall.lastedNanos());
        Symptom symptom = symptom("", stall.sinceNanos(), stall.lastedNanos());
        List<NodeDisk> bad = NodeDisk.where(nodes, NodeDisk::isBad);
        if (NodeDisk.areNeeded(bad, nodes)) {
            List<String> names = NodeDisk.names(bad);
            boolean fails = bad.stream().allMatch(NodeDisk::fails);
            symptom.withSubject(String.join(",", names))
                    .addSentence(fails ? "stalled.writes" : Variant.HUNG_DISK.sentence(), names, names.size(), lasted)
                    .withAdvice(fails ? "disk.advice.fails" : "disk.advice.hangs", names);
            return DiskDelay.addTo(symptom, bad);
        }
        symptom.withSubject(server);
        List<String> unheard = nodes.all().stream()
                .filter(node -> !stall.server().hears(node))
                .map(NodeState::name)
                .toList();
        if (nodes.all().size() - unheard.size() < AnsweringNodes.majority(nodes)) {
            return symptom.addSentence("stalled.majority", server, lasted, unheard)
                    .withAdvice("stalled.advice.majority", unheard);
        }
        return symptom.addSentence("stalled.unknown", server, lasted).withAdvice("stalled.advice.unknown", server);
    }

    private static Symptom symptom(String identity, long sinceNanos, long lastedNanos) {
        Severity severity = lastedNanos >= LASTING_NANOS ? Severity.CRITICAL : Severity.WARNING;
        return new Symptom(FindingKind.STALLED, identity, severity, sinceNanos)
                .withLostTime(lastedNanos)
                .withIntensity((double) lastedNanos)
                .seconds("stalledSeconds", lastedNanos);
    }
}
