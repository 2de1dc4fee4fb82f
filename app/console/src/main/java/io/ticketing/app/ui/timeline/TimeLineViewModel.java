package io.ticketing.app.ui.timeline;

import io.ticketing.app.diagnosis.Scope;
import io.ticketing.app.export.Instants;
import io.ticketing.app.insight.InsightSnapshot;
import io.ticketing.app.insight.Insights;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.client.Subjects;
import io.ticketing.app.insight.locks.Bar;
import io.ticketing.app.insight.series.Gap;
import io.ticketing.app.insight.timeline.TimeLineSnapshot;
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
 * Whose time line is shown, over which span, and whether it follows the present. Every instant is monotonic: a wall clock
 * that is set moves the words of the axis and nothing else. On the JavaFX thread.
 */
public final class TimeLineViewModel {
    private static final long SECOND = 1_000_000_000L;

    /** The scope of the diagnosis may be this old without the server being silent. */
    private static final long SILENCE_NANOS = 2 * SECOND;

    private static final long FIRST_LENGTH_NANOS = 60 * SECOND;

    private final Insights insights;
    private final Supplier<Instants> moment;
    private final BooleanProperty singleWaits = new SimpleBooleanProperty();
    private final BooleanProperty following = new SimpleBooleanProperty(true);
    private Optional<Subject> subject = Optional.empty();
    private InsightSnapshot newest = InsightSnapshot.NONE;
    private Span span = new Span(0, FIRST_LENGTH_NANOS);
    private Lanes lanes = Lanes.NONE;
    private List<Bar> bars = List.of();
    private QueueDepth depth = QueueDepth.NONE;
    private long nowNanos;

    /** Nobody's yet; {@code moment} tells clock times until an event has told the server's. */
    public TimeLineViewModel(Insights insights, Supplier<Instants> moment) {
        this.insights = insights;
        this.moment = moment;
        singleWaits.addListener((_, _, _) -> layOut());
    }

    /** Shows the time line of this subject from now on, following the present. */
    public void show(Subject next) {
        subject = Optional.of(next);
        following.set(true);
        // A client may do nothing but wait.
        singleWaits.set(!isOfKey());
        insights.query(query -> query.at(next));
    }

    /** The key of the holder that has caused the most waiting. */
    Optional<Subject> worstKey() {
        return insights.newest().blockers().worst().stream()
                .findFirst()
                .map(blocker -> new Subject.OfKey(blocker.keys().getFirst().key()));
    }

    void clear() {
        subject = Optional.empty();
    }

    /** Shows what was typed: a key, or with this an owner. Returns what is wrong with it, or nothing. */
    Optional<Mistake> showTyped(String text, boolean isOwner) {
        return isOwner ? showOwner(text.strip()) : showKey(KeyText.ofField(text));
    }

    private Optional<Mistake> showKey(String text) {
        if (Key.problemOf(text).isPresent()) {
            return Optional.of(Mistake.NO_KEY);
        }
        show(new Subject.OfKey(Key.of(text)));
        return Optional.empty();
    }

    private Optional<Mistake> showOwner(String text) {
        Optional<Subject> owner = Subjects.owner(text);
        owner.ifPresent(this::show);
        return owner.isPresent() ? Optional.empty() : Optional.of(Mistake.NO_OWNER);
    }

    /** What is wrong with what was typed. */
    enum Mistake {
        NO_KEY,
        NO_OWNER
    }

    /** Whose time line is shown. */
    public Optional<Subject> subject() {
        return subject;
    }

    /** Whether the end of the span is the present. */
    public BooleanProperty followingProperty() {
        return following;
    }

    /** Whether each wait has a bar of its own, besides counting for the depth of the queue. */
    BooleanProperty singleWaitsProperty() {
        return singleWaits;
    }

    boolean isOfKey() {
        return subject.filter(Subject.OfKey.class::isInstance).isPresent();
    }

    /** All holds and waits of the span, drawn singly or not. */
    List<Bar> bars() {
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

    /** What is known of the subject, or of nobody while that is still being looked up. */
    TimeLineSnapshot line() {
        return newest.timeLine();
    }

    /** The times that were not observed, including a silence of the server that goes on. */
    List<Gap> gaps() {
        Scope scope = newest.diagnosis().scope();
        if (scope.sight() != Scope.Sight.INTERRUPTED || newest.atNanos() - scope.heardNanos() < SILENCE_NANOS) {
            return line().gaps();
        }
        return Stream.concat(line().gaps().stream(), Stream.of(new Gap(scope.heardNanos(), nowNanos, 0)))
                .toList();
    }

    /** Whether what is known is of the one that was chosen. */
    boolean isReady() {
        return subject.isPresent() && subject.equals(newest.timeLine().subject());
    }

    /** The server's wall clock at an instant, as it goes now. */
    long wallAt(long nanos) {
        return wallAt().applyAsLong(nanos);
    }

    /** The same for later, as the two clocks stand to each other now. */
    LongUnaryOperator wallAt() {
        Instants now = line().wallMillis() == 0 ? moment.get() : new Instants(line().toNanos(), line().wallMillis());
        return now::wallMillisAt;
    }

    /** Time passes; returns whether anything is to be drawn anew. */
    @SuppressWarnings("ReferenceEquality") // An unchanged value is the same object, and a large one.
    boolean tick(long now) {
        InsightSnapshot next = insights.newest();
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
        bars = isReady() ? Lanes.within(line().bars(), span, nowNanos) : List.of();
        depth = isReady() ? new QueueDepth(bars, line().unseen()) : QueueDepth.NONE;
        List<Bar> drawn = bars.stream()
                .filter(bar -> singleWaits.get() || bar.kind() == Bar.Kind.HOLD)
                .toList();
        lanes = subject.map(whose -> Lanes.of(whose, drawn, nowNanos)).orElse(Lanes.NONE);
    }

    /** Longer with a factor above 1; while it follows the present, that stays at the end. */
    void zoom(double factor, double share) {
        span = notAfterNow(span.zoomed(factor, following.get() ? 1 : share));
        layOut();
    }

    /** Earlier or later by this share of the span; that stops following the present. */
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
