package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.Measure;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.stored.FindingCodec;
import io.ticketing.app.operations.analysis.findings.stored.SentenceCodec;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord.State;
import io.ticketing.app.operations.analysis.ledger.Cost;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.EntrySender;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.NamedHost;
import io.ticketing.observer.proto.ReleaseEntry;
import io.ticketing.observer.proto.WatchEntry;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Writes what monitors and operators would. Its times are in minutes from the clock's present. */
public final class TestJournal {
    private final ClockMapping clock;
    private final List<JournalEntry> entries = new ArrayList<>();

    private List<FindingMessage> summary =
            List.of(new FindingMessage("degraded.culprit", List.of(new Subject.OfAddress("10.0.3.12"))));

    public TestJournal(ClockMapping clock) {
        this.clock = clock;
    }

    public long nanos(double minute) {
        return clock.nowNanos() + Math.round(minute * 60) * 1_000_000_000L;
    }

    private long millis(double minute) {
        return clock.wallMillisAt(nanos(minute));
    }

    public Journal journal() {
        return Journal.of(clock, entries);
    }

    public List<JournalEntry> entries() {
        return List.copyOf(entries);
    }

    private JournalEntry.Builder entry(double minute) {
        return JournalEntry.newBuilder().setId("entry-" + entries.size()).setWrittenMillis(millis(minute));
    }

    /** Lets the findings that are added from now on end with this sentence, which may name a host or an operator. */
    public TestJournal ending(String sentence, Object by) {
        summary = List.of(summary.getFirst(), new FindingMessage(sentence, List.of(by)));
        return this;
    }

    public TestJournal watched(double from, double to) {
        entries.add(entry(Math.min(0, to))
                .setWatch(WatchEntry.newBuilder().setSinceMillis(millis(from)).setUntilMillis(millis(to)))
                .build());
        return this;
    }

    /** Adds an incident of the team Payments, whose culprit is billing. An ended one was paged for five more minutes. */
    public TestJournal incident(String key, State state, double from, double last) {
        IncidentRecord own = own(key, state, from, last);
        IncidentRecord told = new IncidentRecord(
                "entry-" + entries.size(),
                own.subject(),
                own.key(),
                state,
                own.sinceNanos(),
                own.lastNanos(),
                own.knownNanos(),
                own.closesNanos(),
                false,
                "Payments",
                List.of(named("10.0.2.1", "checkout", "Payments")),
                List.of(named("10.0.3.12", "billing", "Finance")),
                own.harm(),
                new Cost(415, 0, 0, 0),
                0,
                own.causes());
        entries.add(entryOf(told, clock, told.knownNanos()));
        return this;
    }

    /** Returns the entry of an incident under the id of its record. */
    public static JournalEntry entryOf(IncidentRecord record, ClockMapping clock, long writtenNanos) {
        return JournalEntry.newBuilder()
                .setId(record.id())
                .setWrittenMillis(clock.wallMillisAt(writtenNanos))
                .setIncident(new IncidentCodec(clock).encode(record))
                .build();
    }

    /** Adds an incident whose cause ended with its lease, and whose page was still open when it was written. */
    public TestJournal mended(String key, double from, double last, double written) {
        ending("ending.expired", "");
        JournalEntry.Builder entry = entryOf(own(key, State.QUIET, from, last), clock, nanos(written)).toBuilder();
        entry.getIncidentBuilder()
                .setCause(new FindingCodec(clock).encode(ended(FindingKind.DEAD_HOLDER, key, from, last)));
        entries.add(entry.build());
        return this;
    }

    /** Returns an incident as the reader's own analysis has it. */
    public IncidentRecord own(String key, State state, double from, double last) {
        Finding cause = finding(FindingKind.HOT_KEY, key, from, OptionalLong.empty());
        return new IncidentRecord(
                "own-" + key + from,
                key.replaceAll(":.*", ":*"),
                Optional.of(Key.of(key)),
                state,
                nanos(from),
                nanos(last),
                nanos(state == State.ENDED ? last + 5 : state == State.QUIET ? 0 : last),
                state == State.QUIET ? OptionalLong.of(nanos(last + 8)) : OptionalLong.empty(),
                false,
                "",
                List.of(),
                List.of(named("10.0.3.12", "", "")),
                Optional.of(new Measure.Failures(415, 0.4, 0)
                        .sentence(new Subject.OfKey(Key.of(key)), nanos(last) - nanos(from))),
                new Cost(20, 0, 0, 0),
                0,
                List.of(cause));
    }

    private static NamedHost named(String host, String service, String team) {
        return NamedHost.newBuilder()
                .setHost(host)
                .setService(service)
                .setTeam(team)
                .build();
    }

    public TestJournal warning(FindingKind kind, String key, double from, double to) {
        entries.add(entry(to)
                .setWarning(new FindingCodec(clock).encode(ended(kind, key, from, to)))
                .build());
        return this;
    }

    public Finding ended(FindingKind kind, String key, double from, double to) {
        return finding(kind, key, from, OptionalLong.of(nanos(to)));
    }

    public Finding finding(FindingKind kind, String key, double from, OptionalLong untilNanos) {
        return new Finding(
                1,
                kind,
                Severity.WARNING,
                key,
                List.<ClientSnapshot>of(),
                new LinkedHashSet<>(List.of(Key.of(key))),
                Optional.empty(),
                nanos(from),
                OptionalLong.empty(),
                untilNanos,
                List.of(),
                Cost.NONE,
                0,
                summary,
                new FindingMessage(untilNanos.isPresent() ? "ended.advice" : "hot.advice", List.of()),
                new NextStep.ShowKeys(),
                new LinkedHashMap<>(),
                Optional.empty());
    }

    public TestJournal release(String key, double minute, String reason, boolean isConfirmed) {
        entries.add(entry(minute)
                .setSender(EntrySender.newBuilder().setHost("10.0.0.5"))
                .setRelease(ReleaseEntry.newBuilder()
                        .setKey(SentenceCodec.encode(Key.of(key)))
                        .setFencingToken(entries.size())
                        .setOperator("ann")
                        .setReason(reason)
                        .setHolder("10.0.3.12:4000")
                        .setConfirmed(isConfirmed))
                .build());
        return this;
    }

    /** Adds a note of bob, who has proved the token ops. */
    public TestJournal note(IncidentRecord about, double minute, String text) {
        entries.add(entry(minute)
                .setSender(EntrySender.newBuilder().setHost("10.0.0.6").setTokenName("ops"))
                .setNote(IncidentNote.encode(IncidentNote.About.of(about), "bob", text, clock))
                .build());
        return this;
    }

    /** Adds a note on the incident that was added last. */
    public TestJournal note(double minute, String text) {
        JournalEntry last = entries.reversed().stream()
                .filter(JournalEntry::hasIncident)
                .findFirst()
                .orElseThrow();
        return note(new IncidentCodec(clock).decode(last), minute, text);
    }

    /** Returns an active finding about these nodes, which has no keys, clients or chart. */
    public Finding ofNodes(FindingKind kind, Severity severity, String nodes) {
        return ofNodes(kind, severity, nodes, new FindingMessage("disk.delays", List.of(nodes, 1)));
    }

    public Finding ofNodes(FindingKind kind, Severity severity, String nodes, FindingMessage summary) {
        return new Finding(
                1,
                kind,
                severity,
                nodes,
                List.of(),
                new LinkedHashSet<>(),
                Optional.empty(),
                nanos(-1),
                OptionalLong.empty(),
                OptionalLong.empty(),
                List.of(),
                Cost.NONE,
                0,
                List.of(summary),
                new FindingMessage("disk.advice.slow", List.of(nodes)),
                new NextStep.ShowNodes(),
                new LinkedHashMap<>(),
                Optional.empty());
    }

    /** Returns an open incident of the service itself. */
    public IncidentRecord ofService(Finding cause) {
        return new IncidentRecord(
                "own-service",
                "",
                Optional.empty(),
                State.OPEN,
                cause.sinceNanos(),
                nanos(0),
                nanos(0),
                OptionalLong.empty(),
                cause.severity() == Severity.CRITICAL,
                "",
                List.of(),
                List.of(),
                Optional.empty(),
                Cost.NONE,
                0,
                List.of(cause));
    }
}
