package io.ticketing.app.ui.timeline;

import io.ticketing.app.diagnosis.DiagnosisScope;
import io.ticketing.app.export.ClockMapping;
import io.ticketing.app.insight.InsightSnapshot;
import io.ticketing.app.insight.InsightSource;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.client.SubjectNames;
import io.ticketing.app.insight.locks.LockSpan;
import io.ticketing.app.insight.series.Gap;
import io.ticketing.app.insight.timeline.TimelineSnapshot;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;

/**
 * Holds the key or client whose timeline is shown, the displayed time range, and whether that range follows the
 * present. All times are monotonic, so setting the wall clock changes only the axis labels. Use this class only on the
 * JavaFX thread.
 */
public final class TimelineViewModel {
    private static final long SECOND = 1_000_000_000L;

    /** The timeline marks an ongoing interruption once no data has arrived from the server for this long. */
    private static final long SILENCE_NANOS = 2 * SECOND;

    private static final long FIRST_LENGTH_NANOS = 60 * SECOND;

    private final InsightSource source;
    private final Supplier<ClockMapping> moment;
    private final BooleanProperty singleWaits = new SimpleBooleanProperty();
    private final BooleanProperty following = new SimpleBooleanProperty(true);
    private Optional<Subject> subject = Optional.empty();
    private InsightSnapshot newest = InsightSnapshot.NONE;
    private Span span = new Span(0, FIRST_LENGTH_NANOS);
    private Lanes lanes = Lanes.NONE;
    private List<LockSpan> bars = List.of();
    private QueueDepth depth = QueueDepth.NONE;
    private long nowNanos;

    /**
     * Creates the model with no key or client chosen. {@code moment} supplies wall-clock times until an event has
     * provided the server's clock.
     */
    public TimelineViewModel(InsightSource source, Supplier<ClockMapping> moment) {
        this.source = source;
        this.moment = moment;
        singleWaits.addListener((_, _, _) -> layOut());
    }

    /** Switches to the timeline of the given key or client, and follows the present. */
    public void show(Subject next) {
        subject = Optional.of(next);
        following.set(true);
        // Show individual waits for a client, because it may have no holds at all.
        singleWaits.set(!isSubjectAKey());
        source.query(query -> query.withFocus(next));
    }

    /** Returns the key of the holder that has caused the most waiting. */
    Optional<Subject> worstKey() {
        return source.newest().blockers().worst().stream()
                .findFirst()
                .map(blocker -> new Subject.OfKey(blocker.keys().getFirst().key()));
    }

    void clear() {
        subject = Optional.empty();
    }

    /**
     * Shows the timeline of the typed key or, if {@code isOwner} is set, of the typed owner (the id that a client sends
     * with its acquires). Returns the error if the text is invalid.
     */
    Optional<InputError> showTyped(String text, boolean isOwner) {
        return isOwner ? showOwner(text.strip()) : showKey(KeyText.ofField(text));
    }

    private Optional<InputError> showKey(String text) {
        if (Key.problemOf(text).isPresent()) {
            return Optional.of(InputError.NO_KEY);
        }
        show(new Subject.OfKey(Key.of(text)));
        return Optional.empty();
    }

    private Optional<InputError> showOwner(String text) {
        Optional<Subject> owner = SubjectNames.owner(text);
        owner.ifPresent(this::show);
        return owner.isPresent() ? Optional.empty() : Optional.of(InputError.NO_OWNER);
    }

    /** The ways in which the typed text can be invalid. */
    enum InputError {
        NO_KEY,
        NO_OWNER
    }

    /** Returns the key or client whose timeline is shown. */
    public Optional<Subject> subject() {
        return subject;
    }

    /** Returns whether the end of the displayed time range follows the present. */
    public BooleanProperty followingProperty() {
        return following;
    }

    /** Returns whether each wait gets its own bar, in addition to counting toward the queue depth. */
    BooleanProperty singleWaitsProperty() {
        return singleWaits;
    }

    boolean isSubjectAKey() {
        return subject.filter(Subject.OfKey.class::isInstance).isPresent();
    }

    /** Returns all holds and waits in the displayed time range, whether or not they are drawn individually. */
    List<LockSpan> bars() {
        return bars;
    }

    QueueDepth depth() {
        return depth;
    }

    Span span() {
        return span;
    }

    Lanes lanes() {
        return lanes;
    }

    long nowNanos() {
        return nowNanos;
    }

    /**
     * Returns the newest timeline data. It may not belong to the chosen key or client until {@link #isReady} is true.
     */
    TimelineSnapshot line() {
        return newest.timeline();
    }

    /** Returns the periods that were not observed, including an ongoing silence of the server. */
    List<Gap> gaps() {
        DiagnosisScope scope = newest.diagnosis().scope();
        if (scope.observationState() != DiagnosisScope.ObservationState.INTERRUPTED
                || newest.atNanos() - scope.toNanos() < SILENCE_NANOS) {
            return line().gaps();
        }
        return Stream.concat(line().gaps().stream(), Stream.of(new Gap(scope.toNanos(), nowNanos, 0)))
                .toList();
    }

    /** Returns whether the newest data belongs to the chosen key or client. */
    boolean isReady() {
        return subject.isPresent() && subject.equals(newest.timeline().subject());
    }

    /** Converts a monotonic time to the server's wall clock, using the current offset between the two. */
    long wallAt(long nanos) {
        return wallAt().applyAsLong(nanos);
    }

    /**
     * Returns a function that converts monotonic times to the server's wall clock, with the offset fixed at its current
     * value.
     */
    LongUnaryOperator wallAt() {
        ClockMapping now =
                line().wallMillis() == 0 ? moment.get() : new ClockMapping(line().toNanos(), line().wallMillis());
        return now::wallMillisAt;
    }

    /** Advances the time, and returns whether a redraw is needed. */
    @SuppressWarnings("ReferenceEquality") // The snapshot is large, and is the same object while unchanged.
    boolean tick(long now) {
        InsightSnapshot next = source.newest();
        boolean isNews = next != newest;
        nowNanos = now;
        newest = next;
        boolean hasJumped = following.get() && Math.abs(now - span.endNanos()) > SECOND / 4;
        if (following.get()) {
            span = span.endingAt(now);
        }
        if (isNews || hasJumped || !isReady()) {
            layOut();
        }
        return isNews || following.get();
    }

    private void layOut() {
        bars = isReady() ? Lanes.within(line().spans(), span, nowNanos) : List.of();
        depth = isReady() ? new QueueDepth(bars, line().unseen()) : QueueDepth.NONE;
        List<LockSpan> drawn = bars.stream()
                .filter(bar -> singleWaits.get() || bar.kind() == LockSpan.Kind.HOLD)
                .toList();
        lanes = subject.map(whose -> Lanes.of(whose, drawn, nowNanos)).orElse(Lanes.NONE);
    }

    /**
     * Scales the displayed time range; a factor above 1 makes it longer. While the timeline follows the present, the
     * present stays at the end.
     */
    void zoom(double factor, double share) {
        span = notAfterNow(span.zoomed(factor, following.get() ? 1 : share));
        layOut();
    }

    /** Moves the displayed time range by the given fraction of its length, and stops following the present. */
    void move(double share) {
        following.set(false);
        long end = span.endNanos() + Math.round(share * span.lengthNanos());
        span = notAfterNow(span.endingAt(end));
        layOut();
    }

    private Span notAfterNow(Span next) {
        return nowNanos - next.endNanos() < 0 ? next.endingAt(nowNanos) : next;
    }
}
