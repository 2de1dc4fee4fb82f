package io.ticketing.app.console.views.timeline;

import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.Statistic;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.client.SubjectNames;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.series.Gap;
import io.ticketing.app.operations.analysis.statistics.activity.Marker;
import io.ticketing.app.operations.analysis.statistics.timeline.TimelineSnapshot;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

    /** Up to this share of the time range lies in the future, so that the end of a running lease can be seen coming. */
    private static final double FUTURE_SHARE = 0.1;

    /** Matches an IPv4 address, or an IPv6 address in brackets, with an optional port. */
    private static final Pattern ADDRESS =
            Pattern.compile("((?:[\\w-]+@)?(?:\\d{1,3}(?:\\.\\d{1,3}){3}|\\[[^\\]\\s]+]))(?::\\d+)?");

    private final InsightSource source;
    private final Supplier<ClockMapping> moment;
    private final BiFunction<InsightQuery, Subject, InsightQuery> ask;
    private final BooleanProperty following = new SimpleBooleanProperty(true);
    private Optional<Subject> subject = Optional.empty();
    private InsightSnapshot newest = InsightSnapshot.NONE;
    private Span span = new Span(0, FIRST_LENGTH_NANOS);
    private Lanes lanes = Lanes.NONE;
    private List<Row> rows = List.of();
    private List<LockSpan> sorted = List.of();
    private List<LockSpan> bars = List.of();
    private List<LockSpan> holds = List.of();
    private Optional<LockSpan> highlighted = Optional.empty();
    private boolean keepsRows;
    private QueueDepth depth = QueueDepth.NONE;
    private long nowNanos;
    /** The present, which goes on while the bars stand still because the server is not seen. */
    private long axisNanos;

    /**
     * Creates the model with no key or client chosen. {@code moment} supplies wall-clock times until an event has
     * provided the server's clock.
     */
    public TimelineViewModel(InsightSource source, Supplier<ClockMapping> moment) {
        this(source, moment, InsightQuery::withFocus);
    }

    TimelineViewModel(
            InsightSource source, Supplier<ClockMapping> moment, BiFunction<InsightQuery, Subject, InsightQuery> ask) {
        this.ask = ask;
        this.source = source;
        this.moment = moment;
    }

    /** Switches to the timeline of the given key or client, and follows the present. */
    public void show(Subject next) {
        subject = Optional.of(next);
        following.set(true);
        forgetData();
        source.query(query -> ask.apply(query, next));
    }

    /** Returns the key of the holder that has caused the most waiting. */
    Optional<Subject> worstKey() {
        return source.newest().blockers().worst().stream()
                .findFirst()
                .map(blocker -> new Subject.OfKey(blocker.keys().getFirst().key()));
    }

    /** Returns the keys to suggest while the timeline is empty. */
    List<ContendedKey> suggestions() {
        return ContendedKey.mostContended(newest);
    }

    void clear() {
        subject = Optional.empty();
        forgetData();
    }

    private void forgetData() {
        newest = InsightSnapshot.NONE;
        lanes = Lanes.NONE;
        rows = List.of();
        highlighted = Optional.empty();
        takeData();
        select(false);
    }

    /**
     * Shows the timeline of the typed key or client, or no timeline if the text is blank. A client is given by its
     * address or by an owner id that it sends with its acquires. Returns the error if the text is invalid.
     */
    Optional<InputError> showTyped(String text, boolean isClient) {
        if (text.isBlank()) {
            clear();
            return Optional.empty();
        }
        return isClient ? showClient(text.strip()) : showKey(KeyText.ofField(text));
    }

    private Optional<InputError> showKey(String text) {
        if (Key.problemOf(text).isPresent()) {
            return Optional.of(InputError.NO_KEY);
        }
        KeyPattern pattern = new KeyPattern(text);
        show(pattern.hasId() ? new Subject.OfPattern(pattern) : new Subject.OfKey(Key.of(text)));
        return Optional.empty();
    }

    private Optional<InputError> showClient(String text) {
        Matcher address = ADDRESS.matcher(text);
        Optional<Subject> client =
                address.matches() ? Optional.of(new Subject.OfAddress(address.group(1))) : SubjectNames.owner(text);
        client.ifPresent(this::show);
        return client.isPresent() ? Optional.empty() : Optional.of(InputError.NO_CLIENT);
    }

    /** The ways in which the typed text can be invalid. */
    enum InputError {
        NO_KEY,
        NO_CLIENT
    }

    /** Returns the key or client whose timeline is shown. */
    public Optional<Subject> subject() {
        return subject;
    }

    /** Returns whether the end of the displayed time range follows the present. */
    public BooleanProperty followingProperty() {
        return following;
    }

    boolean isSubjectAKey() {
        return subject.filter(Subject.OfKey.class::isInstance).isPresent();
    }

    /** Returns all holds and waits in the displayed time range, sorted by start time. */
    List<LockSpan> bars() {
        return bars;
    }

    /** Returns the holds among {@link #bars}. */
    List<LockSpan> holds() {
        return holds;
    }

    QueueDepth depth() {
        return depth;
    }

    Span span() {
        return span;
    }

    /** Returns the rows of all lanes that have holds or waits in the displayed time range. */
    List<Row> rows() {
        return rows;
    }

    /** Sets whether rows keep their positions while time passes, as they must while the pointer is over them. */
    void setKeepsRows(boolean keeps) {
        keepsRows = keeps;
    }

    /** Returns the hold or wait whose details are shown. */
    Optional<LockSpan> highlighted() {
        return highlighted;
    }

    void highlight(Optional<LockSpan> bar) {
        highlighted = bar;
    }

    /** Highlights the next (1) or previous (-1) hold or wait in the displayed time range, starting with the newest. */
    void highlightNeighbor(int direction) {
        if (!bars.isEmpty()) {
            int index = highlighted.map(bar -> bars.indexOf(bar) + direction).orElse(bars.size());
            highlighted = Optional.of(bars.get(Math.clamp(index, 0, bars.size() - 1)));
        }
    }

    /** Returns whether nothing at all is known of the chosen key or client, in any time range. */
    boolean hasNoActivity() {
        return isReady() && line().spans().isEmpty() && line().unseen().isEmpty();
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

    /** Returns the periods that were not observed, including the one whose events have not arrived. */
    List<Gap> gaps() {
        if (axisNanos - nowNanos < SILENCE_NANOS) {
            return line().gaps();
        }
        return Stream.concat(line().gaps().stream(), Stream.of(new Gap(nowNanos, axisNanos, 0)))
                .toList();
    }

    /** Returns the change of leader or the restart that explains a period that was not observed, if there is one. */
    Optional<Marker> takeoverIn(Gap gap) {
        return newest.activity().markers().reversed().stream()
                .filter(marker -> gap.missed() == 0 && !(marker instanceof Marker.ForcedRelease))
                .filter(marker -> marker.atNanos() >= gap.fromNanos() && marker.atNanos() <= gap.toNanos())
                .findFirst();
    }

    /** Returns the lane of the highlighted bar. */
    Optional<Lane> highlightedLane() {
        return highlighted.flatMap(bar -> rows.stream()
                .filter(row -> row.bars().contains(bar))
                .findFirst()
                .map(Row::lane));
    }

    /** Returns whether an internal error has cost the timeline. */
    boolean isMissing() {
        return !newest.isAwaited() && newest.missing().contains(Statistic.TIMELINE);
    }

    /** Returns whether the newest data belongs to the chosen key or client. */
    boolean isReady() {
        return subject.isPresent() && subject.equals(newest.timeline().subject());
    }

    /** Returns whether a key or client is chosen and its data has not arrived yet. */
    boolean isLoading() {
        return subject.isPresent() && !isReady();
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

    /** Advances the time, and takes the newest data. */
    @SuppressWarnings("ReferenceEquality") // The snapshot is large, and is the same object while unchanged.
    void tick(long now) {
        InsightSnapshot next = source.newest();
        axisNanos = now;
        nowNanos = next.analysedAt(now);
        if (next != newest) {
            newest = next;
            takeData();
        }
        if (following.get()) {
            span = latest(span);
        }
        select(keepsRows);
    }

    private void takeData() {
        TimelineSnapshot data = isReady() ? line() : TimelineSnapshot.NONE;
        sorted = data.spans().stream().sorted(Bars.BY_START).toList();
        depth = new QueueDepth(sorted, data.unseen());
        lanes = lanes.updated(data);
    }

    /** Selects what lies in the displayed time range. */
    private void select(boolean keepsPositions) {
        bars = Bars.within(sorted, span, nowNanos);
        holds = bars.stream().filter(Bars::isHold).toList();
        rows = lanes.within(span, nowNanos, keepsPositions ? rows : List.of());
        highlighted = highlighted.flatMap(
                before -> bars.stream().filter(bar -> Bars.isSame(bar, before)).findFirst());
    }

    /**
     * Scales the displayed time range; a factor above 1 makes it longer. The time at {@code share} of the range stays in
     * place, or the present does while the timeline follows it.
     */
    void zoom(double factor, double share) {
        Span zoomed = span.zoomed(factor, share);
        span = following.get() ? latest(zoomed) : limited(zoomed);
        select(false);
    }

    void setLength(long nanos) {
        zoom(nanos / (double) span.lengthNanos(), 0.5);
    }

    /** Shows this much time, and ends just before the present, which would mislead a later reader of a picture. */
    void showBeforePresent(long lengthNanos) {
        following.set(false);
        setLength(lengthNanos);
        span = span.endingAt(nowNanos - span.lengthNanos() / 1_000);
        select(false);
    }

    /** Shows a hold or wait with as much time before and after it, and stops following the present. */
    void showAround(LockSpan bar) {
        following.set(false);
        long endNanos = Bars.end(bar, nowNanos);
        setLength(Math.max(SECOND, 3 * (endNanos - bar.sinceNanos())));
        span = limited(span.endingAt(endNanos + span.lengthNanos() / 3));
        select(false);
    }

    /** Moves the displayed time range by the given fraction of its length, and stops following the present. */
    void move(double share) {
        following.set(false);
        span = limited(span.endingAt(span.endNanos() + Math.round(share * span.lengthNanos())));
        select(keepsRows);
    }

    /** Returns the latest time range of the same length that can be displayed. */
    private Span latest(Span next) {
        return next.endingAt(axisNanos + Math.round(FUTURE_SHARE * next.lengthNanos()));
    }

    private Span limited(Span next) {
        return next.endNanos() > latest(next).endNanos() ? latest(next) : next;
    }
}
