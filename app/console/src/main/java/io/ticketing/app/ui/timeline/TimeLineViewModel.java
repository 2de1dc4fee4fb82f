package io.ticketing.app.ui.timeline;

import io.ticketing.app.insight.InsightSnapshot;
import io.ticketing.app.insight.Insights;
import io.ticketing.app.insight.Subject;
import io.ticketing.app.insight.Subjects;
import io.ticketing.app.insight.TimeLineSnapshot;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;

/**
 * Whose time line is shown, over which span, and whether it follows the present. Every instant is monotonic: a wall clock
 * that is set moves the words of the axis and nothing else. On the JavaFX thread.
 */
public final class TimeLineViewModel {
    private static final long SECOND = 1_000_000_000L;
    private static final long NANOS_PER_MILLI = 1_000_000L;
    private static final long FIRST_LENGTH_NANOS = 60 * SECOND;

    private final Insights insights;
    private final BooleanProperty following = new SimpleBooleanProperty(true);
    private Optional<Subject> subject = Optional.empty();
    private InsightSnapshot newest = InsightSnapshot.NONE;
    private Span span = new Span(0, FIRST_LENGTH_NANOS);
    private Lanes lanes = Lanes.NONE;
    private long nowNanos;

    /** Nobody's yet. */
    public TimeLineViewModel(Insights insights) {
        this.insights = insights;
    }

    /** Shows the time line of this subject from now on, following the present. */
    public void show(Subject next) {
        subject = Optional.of(next);
        following.set(true);
        insights.query(query -> query.at(next));
    }

    /** Shows what was typed: a key, or with this an owner. Returns what is wrong with it, or nothing. */
    Optional<Problem> showTyped(String text, boolean isOwner) {
        return isOwner ? showOwner(text.strip()) : showKey(KeyText.ofField(text));
    }

    private Optional<Problem> showKey(String text) {
        if (Key.problemOf(text).isPresent()) {
            return Optional.of(Problem.NO_KEY);
        }
        show(new Subject.OfKey(Key.of(text)));
        return Optional.empty();
    }

    private Optional<Problem> showOwner(String text) {
        Optional<Subject> owner = Subjects.owner(text);
        owner.ifPresent(this::show);
        return owner.isPresent() ? Optional.empty() : Optional.of(Problem.NO_OWNER);
    }

    /** What is wrong with what was typed. */
    enum Problem {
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
        TimeLineSnapshot now = line();
        return nanos -> now.wallMillis() + (nanos - now.toNanos()) / NANOS_PER_MILLI;
    }

    /** Time passes; returns whether anything is to be drawn anew. */
    boolean tick(long now) {
        InsightSnapshot next = insights.newest();
        boolean isNews = next != newest;
        nowNanos = now;
        newest = next;
        if (following.get()) {
            span = span.endingAt(now);
        }
        if (isNews || following.get()) {
            layOut();
        }
        return isNews || following.get();
    }

    private void layOut() {
        lanes = isReady() ? Lanes.of(subject.orElseThrow(), line().bars(), span, nowNanos) : Lanes.NONE;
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
