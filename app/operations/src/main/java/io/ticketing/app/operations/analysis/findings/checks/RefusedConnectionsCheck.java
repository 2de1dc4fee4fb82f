package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.nodes.ConnectionRefusals.Increment;
import io.ticketing.app.operations.analysis.nodes.ConnectionRefusals.Reason;
import io.ticketing.app.operations.state.Nodes;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Finds client connections that are refused again and again, by any node. {@link CapacityCheck} reports a server's limit. */
final class RefusedConnectionsCheck implements Check {
    /** This is long enough to join the refusals of a job that runs every minute. */
    private static final long QUIET_NANOS = 90 * SECOND;

    /** One command with a mistyped token may try each node of a cluster of five. */
    private static final int NOTICE_COUNT = 6;

    /** This many refusals over {@link #WARNING_NANOS} show a client that keeps trying, and not a single mistake. */
    private static final int WARNING_COUNT = 10;

    private static final long WARNING_NANOS = 20 * SECOND;
    private static final int MAX_HOSTS = 100;

    private final Map<Reason, Refusals> byReason = new EnumMap<>(Reason.class);

    private static final class Refusals {
        final Reason reason;
        final Map<String, Long> byHost = new TreeMap<>();
        long firstNanos = Long.MAX_VALUE;
        long lastNanos = Long.MIN_VALUE;
        long count;
        boolean hasOtherHosts;

        Refusals(Reason reason) {
            this.reason = reason;
        }

        void add(Increment more) {
            count += more.count();
            firstNanos = Math.min(firstNanos, more.fromNanos());
            lastNanos = Math.max(lastNanos, more.toNanos());
            if (more.host().isEmpty() || (byHost.size() >= MAX_HOSTS && !byHost.containsKey(more.host()))) {
                hasOtherHosts = true;
            } else {
                byHost.merge(more.host(), more.count(), Long::sum);
            }
        }

        /** A peer that stays silent may well be a monitor, so it is no evidence of a client that is locked out. */
        boolean isWarning() {
            return reason != Reason.TIMEOUT && count >= WARNING_COUNT && lastNanos - firstNanos >= WARNING_NANOS;
        }

        String id() {
            return reason.name().toLowerCase(Locale.ROOT);
        }

        List<Subject.OfAddress> hosts() {
            return byHost.entrySet().stream()
                    .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                    .map(each -> new Subject.OfAddress(each.getKey()))
                    .toList();
        }
    }

    @Override
    public void examine(CheckRound now) {
        Nodes nodes = now.state().nodes();
        byReason.values().removeIf(known -> now.nanos() - known.lastNanos > QUIET_NANOS);
        for (Increment more : now.account().newRefusals()) {

            if (more.reason() != Reason.LIMIT || nodes.isRelay()) {
                byReason.computeIfAbsent(more.reason(), Refusals::new).add(more);
            }
        }
        List<Refusals> worstFirst = byReason.values().stream()
                .filter(known -> known.count >= NOTICE_COUNT)
                .sorted(Comparator.comparing(Refusals::isWarning)
                        .thenComparingLong(known -> known.count)
                        .reversed())
                .toList();
        if (!worstFirst.isEmpty()) {
            now.report(describe(worstFirst, now));
        }
    }

    private Symptom describe(List<Refusals> worstFirst, CheckRound now) {
        Refusals worst = worstFirst.getFirst();
        Severity severity = worst.isWarning() ? Severity.WARNING : Severity.NOTICE;
        long refused = worstFirst.stream().mapToLong(known -> known.count).sum();
        Symptom symptom = new Symptom(FindingKind.REFUSED_CONNECTIONS, "", severity, worst.firstNanos)
                .withSubject(
                        worst.byHost.isEmpty() ? "" : worst.hosts().getFirst().host())
                .withLostTime(Math.max(1, worst.byHost.size()) * (worst.lastNanos - worst.firstNanos))
                .count("refused", refused)
                .withAdvice(new NextStep.ShowNodes(), "refused.advice." + worst.id())
                .chart(() -> now.ratesChart(now.account().refusals(), Item.REFUSED_CONNECTIONS));
        for (Refusals known : worstFirst) {
            symptom.addSentence(
                    "refused." + known.id(),
                    known.count,
                    FindingMessage.time(known.firstNanos),
                    FindingMessage.time(known.lastNanos));
            if (!known.byHost.isEmpty()) {
                symptom.addSentence(known.hasOtherHosts ? "refused.from.some" : "refused.from", known.hosts());
            }
        }
        return symptom;
    }
}
