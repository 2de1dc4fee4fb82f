package io.ticketing.app.operations.analysis.free;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.free.Availability.Kind;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Store;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What a console's operator waits for to become free. One thread starts and ends the watches, and the store's thread
 * judges them, so that none depends on a view.
 */
public final class FreeWatches {
    private static final int MAX_WATCHES = 20;

    private final Store store;
    private final Supplier<NameTable> names;
    private final LongSupplier nanoTime;
    private final List<Watch> watches = new CopyOnWriteArrayList<>();

    /** The wait for one key, pattern or client. */
    public static final class Watch {
        private final Subject subject;
        private final FreeRule rule;
        private ConsoleState before;
        private volatile Availability availability = Availability.of(Kind.UNOBSERVED);

        private Watch(Subject subject, FreeRule rule, ConsoleState shown) {
            this.subject = subject;
            this.rule = rule;
            this.before = shown;
        }

        private void accept(ConsoleState state, Changes changes) {
            if (availability.isFinal()) {
                return;
            }
            // After any new choice, even of the same address, nothing shows that the same server answers.
            boolean hasLeft = !state.target().equals(before.target())
                    || (before.nodes().hasAnyAnswered() && !state.nodes().hasAnyAnswered());
            before = state;
            rule.accept(state, changes);
            availability = hasLeft ? Availability.of(Kind.LEFT) : rule.availability();
        }

        public Subject subject() {
            return subject;
        }

        public Availability availability() {
            return availability;
        }
    }

    /** Follows the store for as long as that lives. {@code nanoTime} is its clock. */
    public FreeWatches(Store store, Supplier<NameTable> names, LongSupplier nanoTime) {
        this.store = store;
        this.names = names;
        this.nanoTime = nanoTime;
        var _ = store.listen((state, changes) -> watches.forEach(watch -> watch.accept(state, changes)));
    }

    /** Returns whether there is room for another watch, and the subject is something that can be free. */
    public boolean canStart(Subject subject) {
        return watches.size() < MAX_WATCHES && Selection.of(subject).isPresent();
    }

    /** Begins to wait for a subject of the server that the operator sees in {@code shown}, if that is possible. */
    public void start(Subject subject, ConsoleState shown) {
        Selection.of(subject)
                .filter(_ -> canStart(subject) && !has(subject))
                .ifPresent(selection ->
                        watches.add(new Watch(subject, new FreeRule(selection, store, names, nanoTime), shown)));
    }

    public boolean has(Subject subject) {
        return watches.stream().anyMatch(watch -> watch.subject.equals(subject));
    }

    public void cancel(Subject subject) {
        watches.removeIf(watch -> watch.subject.equals(subject));
    }

    /** Returns the watches in the order of their start. */
    public List<Watch> all() {
        return List.copyOf(watches);
    }

    /** Removes the watches that have ended, and returns them. So each is returned once. */
    public List<Watch> takeEnded() {
        List<Watch> ended =
                watches.stream().filter(watch -> watch.availability.isFinal()).toList();
        watches.removeAll(ended);
        return ended;
    }
}
