package io.ticketing.app.operations.analysis.free;

import io.ticketing.app.operations.analysis.client.ClientScope;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.free.Availability.Kind;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.CommitStall;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Grace;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.protocol.Key;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The one rule for "free". A key is taken for as long as the server lists it. A client has taken the keys that it holds,
 * waits for or may hold, apart from declared markers. A selection is free once nothing of it has been taken for a second,
 * because a busy client holds nothing at many instants. Only time in which the server was observed counts.
 *
 * <p>Use this class only on the store's thread. Times are from the store's clock.
 */
public final class FreeRule {
    /** A server reports its statistics every second, and this leaves room for their jitter. */
    private static final long FREE_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

    /** A report that is older on its arrival has waited on a slow link. */
    private static final long LATE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final long NOT_CLEAR = Long.MAX_VALUE;

    private final Selection selection;
    private final Store store;
    private final Supplier<NameTable> names;
    private final LongSupplier nanoTime;
    private final Map<Key, ReportedKey> taken = new LinkedHashMap<>();
    private final Set<Key> unattributed = new LinkedHashSet<>();
    private Optional<ClientScope> client = Optional.empty();
    private boolean isStarted;
    private boolean hadAddresses;
    private boolean isUnnamed;
    private boolean wasSeen;
    private boolean hasMissedEvents;
    private long clearSinceNanos = NOT_CLEAR;
    private long judgedNanos = Long.MIN_VALUE;
    private Availability availability = Availability.of(Kind.UNOBSERVED);

    /** Creates a rule that begins with the store's keys at the first update. The store must have all selected keys and their events. */
    public FreeRule(Selection selection, Store store, Supplier<NameTable> names, LongSupplier nanoTime) {
        this.selection = selection;
        this.store = store;
        this.names = names;
        this.nanoTime = nanoTime;
    }

    /** Follows one update of the store. */
    public void accept(ConsoleState state, Changes changes) {
        Optional<ClientScope> scope = selection.client().map(wanted -> new ClientScope(wanted, names.get()));
        if (!isStarted || changes.replaceAll() || !scope.equals(client)) {
            readAllKeys(scope);
        } else {
            changes.keys().forEach(this::note);
            changes.gone().forEach(this::forget);
        }
        changes.events().forEach(this::note);
        if (changes.missedEvents() > 0 && client.isPresent()) {
            hasMissedEvents = true;
            clearSinceNanos = NOT_CLEAR;
        }
        Optional<Kind> blindness = blindnessIn(state);
        if (blindness.isPresent()) {
            availability = Availability.of(blindness.get());
            clearSinceNanos = NOT_CLEAR;
        } else if (state.facts().statisticsNanos() != judgedNanos
                || (availability.isFinal() && clearSinceNanos == NOT_CLEAR)) {
            judgedNanos = state.facts().statisticsNanos();
            availability = judge(state);
            hasMissedEvents = false;
        }
    }

    private void readAllKeys(Optional<ClientScope> scope) {
        boolean hasAddresses = scope.filter(ClientScope::hasAddresses).isPresent();
        hadAddresses |= hasAddresses;
        isUnnamed = hadAddresses && !hasAddresses;
        isStarted = true;
        client = scope;
        clearSinceNanos = NOT_CLEAR;
        taken.clear();
        unattributed.clear();
        store.keys().all().values().forEach(this::note);
    }

    private void note(ReportedKey state) {
        ObservedHolder holder = state.holder();
        if (!selection.keys().test(state.key())) {
            return;
        }
        if (client.isEmpty() || (holder != null && client.get().includes(holder.address()))) {
            wasSeen = true;
            unattributed.remove(state.key());
            if (counts(state.key())) {
                taken.put(state.key(), state);
                noteUse();
            }
        } else if (holder != null && holder.address().isEmpty() && counts(state.key())) {
            taken.remove(state.key());
            unattributed.add(state.key());
            noteUse();
        } else {
            forget(state.key());
        }
    }

    private void forget(Key key) {
        taken.remove(key);
        unattributed.remove(key);
    }

    /** The server merges the changes of a key, so only the events show a short hold. */
    private void note(ReportedEvent event) {
        boolean isUse = event.kind() == ObservedEvent.Kind.GRANTED || event.kind() == ObservedEvent.Kind.QUEUED;
        if ((isUse || !wasSeen) && isOfClient(event)) {
            for (Key key : event.keys()) {
                if (selection.keys().test(key)) {
                    wasSeen = true;
                    if (isUse && event.atNanos() >= clearSinceNanos && counts(key)) {
                        noteUse();
                    }
                }
            }
        }
    }

    /** A key that is selected by its state may change hands all the time without ever being in that state. */
    private void noteUse() {
        clearSinceNanos = selection.inState().isEmpty() ? NOT_CLEAR : clearSinceNanos;
    }

    private boolean isOfClient(ReportedEvent event) {
        return client.isEmpty() || client.get().includes(event.address());
    }

    /** A marker is meant to outlast its client. One that is only inferred may be a leak, and so still counts. */
    private boolean counts(Key key) {
        return client.isEmpty()
                || !client.get().names().declared().of(key).use().equals(Optional.of(KeyUse.MARKER));
    }

    private Optional<Kind> blindnessIn(ConsoleState state) {
        Nodes nodes = state.nodes();
        if (nodes.otherServer().isPresent()) {
            return Optional.of(Kind.OTHER_SERVER);
        }
        if (!state.link().isLive()
                || !store.keys().isRead()
                || nodes.isDownBehindRelay()
                || CommitStall.of(nodes).isPresent()) {
            return Optional.of(Kind.UNOBSERVED);
        }
        // The journal may bring the table that says which hosts a name has.
        if (client.filter(scope -> scope.client() instanceof Subject.OfName).isPresent()
                && !state.journal().isReadFrom(nodes, JournalDepth.JOURNAL_DEPTH_RECENT)) {
            return Optional.of(Kind.UNOBSERVED);
        }
        if (Grace.of(nodes).isPresent()) {
            return Optional.of(Kind.GRACE);
        }
        return isUnnamed ? Optional.of(Kind.UNNAMED) : Optional.empty();
    }

    /** A server sends its statistics behind its keys, so they show up to when the keys are known. */
    private Availability judge(ConsoleState state) {
        long nowNanos = nanoTime.getAsLong();
        Optional<Availability> obstacle = obstacle();
        if (obstacle.isPresent() || nowNanos - judgedNanos > LATE_NANOS) {
            clearSinceNanos = NOT_CLEAR;
            return obstacle.orElseGet(() -> Availability.of(Kind.UNOBSERVED));
        }
        clearSinceNanos = Math.min(clearSinceNanos, nowNanos);
        long knownNanos = judgedNanos;
        if (client.isPresent()) {
            knownNanos =
                    Math.min(knownNanos, state.facts().eventReach().untilNanos().orElse(clearSinceNanos));
            if (hasMissedEvents || nowNanos - knownNanos > LATE_NANOS) {
                return Availability.of(Kind.EVENTS_LATE);
            }
        }
        // A grant that still waits for its commit is neither among the keys nor among the events.
        long stalledNanos =
                TimeUnit.MILLISECONDS.toNanos(state.facts().figures().getUncommittedMillis());
        if (knownNanos - stalledNanos - clearSinceNanos < FREE_NANOS) {
            return Availability.of(Kind.SETTLING);
        }
        return Availability.of(state.nodes().isRelay() ? Kind.FREE_AT_RELAY : Kind.FREE);
    }

    private Optional<Availability> obstacle() {
        if (selection.inState().isPresent()) {
            Stream<ReportedKey> unknown = unattributed.stream()
                    .flatMap(key -> Stream.ofNullable(store.keys().all().get(key)));
            List<ReportedKey> all =
                    Stream.concat(taken.values().stream(), unknown).toList();
            return inTheWay(
                    Kind.TAKEN,
                    selection.inState().get().apply(all).stream()
                            .map(ReportedKey::key)
                            .toList());
        }
        return inTheWay(Kind.TAKEN, taken.keySet())
                .or(() -> inTheWay(Kind.UNATTRIBUTED, unattributed))
                .or(() -> client.flatMap(_ -> inTheWay(Kind.QUEUED, awaitedKeys())))
                .or(() -> client.flatMap(_ -> inTheWay(Kind.UNKNOWN_WAITER, keysWithUnknownWaiters())));
    }

    private List<Key> awaitedKeys() {
        return store.waitingRequests()
                .filter(this::isOfClient)
                .flatMap(request -> request.keys().stream())
                .filter(selection.keys().and(this::counts))
                .distinct()
                .toList();
    }

    /** Only the event that queued a wait names its client. Keys and events arrive apart, so a small difference is none. */
    private List<Key> keysWithUnknownWaiters() {
        Map<Key, LongSummaryStatistics> known = new HashMap<>();
        store.waitingRequests()
                .forEach(request -> request.keys()
                        .forEach(key -> known.computeIfAbsent(key, _ -> new LongSummaryStatistics())
                                .accept(request.atNanos())));
        LongSummaryStatistics none = new LongSummaryStatistics();
        return store.keys().contended().values().stream()
                .filter(key -> {
                    LongSummaryStatistics queued = known.getOrDefault(key.key(), none);
                    return key.waiters() > queued.getCount()
                            && Math.min(queued.getMin(), judgedNanos) - key.oldestWaiterSinceNanos() > FREE_NANOS;
                })
                .map(ReportedKey::key)
                .filter(selection.keys().and(this::counts))
                .toList();
    }

    private static Optional<Availability> inTheWay(Kind kind, Collection<Key> keys) {
        return keys.isEmpty() ? Optional.empty() : Optional.of(Availability.of(kind, keys));
    }

    /** Returns the result of the last update. */
    public Availability availability() {
        return availability;
    }

    /** Returns whether any key or event has matched the selection. If none has, the selection may be mistyped. */
    public boolean wasSeen() {
        return wasSeen;
    }
}
