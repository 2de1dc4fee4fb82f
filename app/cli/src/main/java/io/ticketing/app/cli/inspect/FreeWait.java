package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.connection.LinkProblem;
import io.ticketing.app.operations.analysis.client.ClientScope;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.free.Availability;
import io.ticketing.app.operations.analysis.free.FreeRule;
import io.ticketing.app.operations.analysis.free.Selection;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.recording.history.HistoryOnDemand;
import io.ticketing.app.operations.settings.names.ReadersNames;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.state.session.JournalLink;
import io.ticketing.app.operations.state.session.Observation;
import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.KeyOrder;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Observes a server or a cluster until a selection is free. It works on the caller's thread. */
final class FreeWait implements AutoCloseable {
    private static final long POLL_MILLIS = 50;
    private static final long FIRST_PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long PROGRESS_EVERY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final long beganNanos = System.nanoTime();
    private final Selection selection;
    private final ReadersNames names;
    private final Observation observation;
    private final FreeRule rule;
    private final HistoryOnDemand history;

    /** How a wait has ended. */
    sealed interface Outcome {
        record Free(Availability availability) implements Outcome {}

        /** Nothing is taken, but nothing has matched the selection either. */
        record Unseen(boolean isUnknownName) implements Outcome {}

        record Taken(String why) implements Outcome {}

        record Unobserved(String why) implements Outcome {}
    }

    /** Starts to observe the keys with this prefix, which must include all selected ones. */
    FreeWait(
            Target target,
            ObserveOnlyConnections.SessionOpener network,
            String prefix,
            Selection selection,
            ReadersNames names) {
        this.selection = selection;
        this.names = names;
        boolean needsSharedNames = selection.client().isPresent() && names.takesShared();
        JournalLink journal = new JournalLink(JournalDepth.JOURNAL_DEPTH_RECENT, () -> new byte[0]);
        observation = new Observation(
                target,
                new ObserverSubscription(prefix, false, false, 0, KeyOrder.KEY_ORDER_KEY, Set.of(), true, true, 1_000),
                needsSharedNames ? journal.around(network) : network,
                System::nanoTime,
                (_, _) -> {});
        Store store = observation.store();
        if (needsSharedNames) {
            journal.feed(store, target);
        }
        rule = new FreeRule(
                selection, store, () -> names.follow(store.state().journal()).table(), System::nanoTime);
        history = new HistoryOnDemand(store, System::nanoTime, selection.keys());
        var _ = store.listen(rule::accept);
    }

    /**
     * Waits through outages and failovers, and tells {@code progress} now and then what is in the way.
     *
     * @param needsMatch whether a selection that has never matched anything is a mistake
     */
    Outcome await(Duration timeout, boolean needsMatch, Consumer<String> progress) throws InterruptedException {
        long progressNanos = FIRST_PROGRESS_NANOS;
        while (observation.elapsedNanos() < timeout.toNanos() && !LinkProblem.isFinal(observation.nodes())) {
            var _ = observation.advance(POLL_MILLIS);
            if (rule.availability().kind() == Availability.Kind.UNKNOWN_WAITER) {
                history.read();
            } else if (rule.availability().isFinal() && hasEvidence(needsMatch || isUnknownName())) {
                return (needsMatch || isUnknownName()) && !hasMatched()
                        ? new Outcome.Unseen(isUnknownName())
                        : new Outcome.Free(rule.availability());
            }
            if (observation.elapsedNanos() >= progressNanos) {
                progressNanos += PROGRESS_EVERY_NANOS;
                progress.accept(why());
            }
        }
        return switch (rule.availability().kind()) {
            case TAKEN, QUEUED, UNATTRIBUTED, UNKNOWN_WAITER, SETTLING, GRACE -> new Outcome.Taken(why());
            case FREE, FREE_AT_RELAY, UNOBSERVED, EVENTS_LATE, OTHER_SERVER, UNNAMED, LEFT ->
                new Outcome.Unobserved(why());
        };
    }

    /** The server sends only its newest events. An earlier use is in its history. */
    private boolean hasEvidence(boolean needsMatch) {
        if (!needsMatch || hasMatched()) {
            return true;
        }
        history.read();
        OptionalLong eventsNanos = observation.nodes().facts().eventReach().untilNanos();
        return !history.isPending() && eventsNanos.stream().anyMatch(nanos -> nanos >= beganNanos);
    }

    /** Such a name may be that of a busy service whose table is missing. */
    private boolean isUnknownName() {
        return selection
                .client()
                .filter(wanted ->
                        wanted instanceof Subject.OfName && !new ClientScope(wanted, names.table()).hasAddresses())
                .isPresent();
    }

    private boolean hasMatched() {
        Optional<ClientScope> client = selection.client().map(wanted -> new ClientScope(wanted, names.table()));
        return rule.wasSeen()
                || history.grantedHosts().stream()
                        .anyMatch(host -> client.isEmpty() || client.get().includesHost(host));
    }

    private String why() {
        if (rule.availability().isFinal()) {
            return "The server's history is still being read.";
        }
        return LinkProblem.of(observation.nodes()).orElseGet(rule.availability()::text);
    }

    @Override
    public void close() {
        history.close();
        observation.close();
    }
}
