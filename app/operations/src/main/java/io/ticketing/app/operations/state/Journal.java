package io.ticketing.app.operations.state;

import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.observer.EntryKey;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.Judge;
import io.ticketing.protocol.HostPort;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The merged journals of a server's nodes. Instances are immutable, and are equal only to themselves. The map of a kind stays
 * the same object while that kind has no news, so a reader can keep what it has derived from it.
 */
public final class Journal {
    /** The journal of a reader that has not asked for one, and so has nothing to wait for. */
    public static final Journal NONE =
            new Journal(Map.of(), new ClockMapping(0, 0), Map.of(), Optional.empty(), Map.of(), false);

    /** The journal of a reader that has asked, before anything has arrived. */
    public static final Journal ASKED = new Journal(Map.of(), NONE.clock, Map.of(), Optional.empty(), Map.of(), true);

    /** This is several times what nodes keep of one kind. */
    private static final int MAX_OF_A_KIND = 200_000;

    /** What is open is renewed more often, so it never takes this long to reach a node. */
    private static final long MISDATED_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final Map<JournalEntry.KindCase, Map<String, JournalEntry>> byKind;
    private final ClockMapping clock;
    private final Map<HostPort, JournalDepth> depths;
    private final Optional<Judge> judge;
    private final Map<EntryKey, Arrival> arrivals;
    private final boolean isAsked;

    /** When a node stored one version of an entry, by the local monotonic clock. */
    private record Arrival(long version, long nanos) {}

    private Journal(
            Map<JournalEntry.KindCase, Map<String, JournalEntry>> byKind,
            ClockMapping clock,
            Map<HostPort, JournalDepth> depths,
            Optional<Judge> judge,
            Map<EntryKey, Arrival> arrivals,
            boolean isAsked) {
        this.byKind = byKind;
        this.clock = clock;
        this.depths = depths;
        this.judge = judge;
        this.arrivals = arrivals;
        this.isAsked = isAsked;
    }

    /** Returns a journal with these entries, as a file has them. */
    public static Journal of(ClockMapping clock, Collection<JournalEntry> entries) {
        return NONE.withClock(clock).with(entries);
    }

    /** Returns the entries of one kind by their ids. */
    public Map<String, JournalEntry> of(JournalEntry.KindCase kind) {
        return byKind.getOrDefault(kind, Map.of());
    }

    public Optional<JournalEntry> find(EntryKey key) {
        return Optional.ofNullable(of(key.kind()).get(key.id()));
    }

    public Stream<JournalEntry> all() {
        return byKind.values().stream().flatMap(entries -> entries.values().stream());
    }

    /** Converts between the server's wall clock, which dates the entries, and the local monotonic clock. */
    public ClockMapping clock() {
        return clock;
    }

    /** Returns the clock that dated this entry. It is not the {@link #clock} if the entry is open and known to be misdated. */
    public ClockMapping clockOf(JournalEntry entry) {
        Arrival arrival = arrivals.get(EntryKey.of(entry));
        return arrival != null
                        && arrival.version() == JournalRules.versionOf(entry)
                        && Math.abs(clock.nanosAt(entry.getWrittenMillis()) - arrival.nanos()) > MISDATED_NANOS
                ? new ClockMapping(arrival.nanos(), entry.getWrittenMillis())
                : clock;
    }

    /** Notes when a node stored an entry of this journal. That matters only for those from which a monitor goes on. */
    public Journal withArrival(JournalEntry entry, long nanos) {
        EntryKey key = EntryKey.of(entry);
        boolean isOpen = entry.hasDiagnosis()
                || (entry.hasIncident() && entry.getIncident().getEndedMillis() == 0)
                || (entry.hasWarning() && entry.getWarning().getUntilMillis() == 0);
        if ((!isOpen && !arrivals.containsKey(key)) || !find(key).equals(Optional.of(entry))) {
            return this;
        }
        Map<EntryKey, Arrival> next = new HashMap<>(arrivals);
        next.compute(key, (_, _) -> isOpen ? new Arrival(JournalRules.versionOf(entry), nanos) : null);
        return new Journal(byKind, clock, depths, judge, next, isAsked);
    }

    /** Returns whether a node has answered, so that the {@link #clock} is the server's. */
    public boolean hasClock() {
        return clock.nowWallMillis() != 0;
    }

    /** Returns how far the server's wall clock is ahead of this one, or 0 if no node has answered. It counts whole seconds, being an estimate. */
    public long aheadMillisOf(ClockMapping local) {
        return hasClock()
                ? Math.round((clock.wallMillisAt(local.nowNanos()) - local.nowWallMillis()) / 1e3) * 1_000
                : 0;
    }

    /** Returns whether every connected node that has a journal has sent it up to this depth. */
    public boolean isReadFrom(Nodes nodes, JournalDepth depth) {
        return !isAsked
                || nodes.all().stream()
                        .filter(node -> node.isLive() && node.facts().welcome().hasJournal())
                        .allMatch(node -> isReadFrom(node.id(), depth));
    }

    /** Returns whether the node with this observer address has sent its entries up to this depth. */
    public boolean isReadFrom(HostPort node, JournalDepth depth) {
        JournalDepth read = depths.get(node);
        return read != null && read.compareTo(depth) >= 0;
    }

    /** Returns the monitor that has the right to write now, according to the connected nodes. */
    public Optional<Judge> judge() {
        return judge;
    }

    public Journal withJudge(Optional<Judge> next) {
        return next.equals(judge) ? this : new Journal(byKind, clock, depths, next, arrivals, isAsked);
    }

    public Journal withClock(ClockMapping next) {
        return new Journal(byKind, next, depths, judge, arrivals, isAsked);
    }

    /** Notes that the node with this observer address has sent its entries up to this depth. */
    public Journal withDepth(HostPort node, JournalDepth depth) {
        Map<HostPort, JournalDepth> next = new HashMap<>(depths);
        next.merge(node, depth, (known, other) -> known.compareTo(other) > 0 ? known : other);
        return new Journal(byKind, clock, next, judge, arrivals, isAsked);
    }

    /** Adds the entries that are news. */
    public Journal with(Collection<JournalEntry> entries) {
        Map<JournalEntry.KindCase, List<JournalEntry>> news = entries.stream()
                .filter(entry -> entry.getKindCase() != JournalEntry.KindCase.KIND_NOT_SET
                        && JournalRules.replaces(entry, of(entry.getKindCase()).get(entry.getId())))
                .collect(Collectors.groupingBy(JournalEntry::getKindCase));
        if (news.isEmpty()) {
            return this;
        }
        Map<JournalEntry.KindCase, Map<String, JournalEntry>> next = new EnumMap<>(JournalEntry.KindCase.class);
        next.putAll(byKind);
        news.forEach((kind, added) -> next.put(kind, merged(of(kind), added)));
        return new Journal(next, clock, depths, judge, arrivals, isAsked);
    }

    private static Map<String, JournalEntry> merged(Map<String, JournalEntry> known, List<JournalEntry> added) {
        Map<String, JournalEntry> next = new HashMap<>(known);
        for (JournalEntry entry : added) {
            JournalEntry before = next.get(entry.getId());
            if (JournalRules.replaces(entry, before) && (before != null || next.size() < MAX_OF_A_KIND)) {
                next.put(entry.getId(), entry);
            }
        }
        return Collections.unmodifiableMap(next);
    }

    public Journal without(Set<EntryKey> keys) {
        Map<JournalEntry.KindCase, Map<String, JournalEntry>> next = new HashMap<>(byKind);
        keys.stream().collect(Collectors.groupingBy(EntryKey::kind)).forEach((kind, gone) -> {
            Map<String, JournalEntry> rest = new HashMap<>(of(kind));
            gone.forEach(key -> rest.remove(key.id()));
            next.put(kind, Collections.unmodifiableMap(rest));
        });
        return keys.isEmpty() ? this : new Journal(next, clock, depths, judge, arrivals, isAsked);
    }
}
