package io.ticketing.app.console.views.timeline;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Links;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.series.Gap;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;

/** The past of an opened key: its worst recent wait, and its timeline. Use it only on the JavaFX thread. */
public final class KeyTimeline extends BorderPane {

    private static final long SHORTEST_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long LONGEST_NANOS = TimeUnit.MINUTES.toNanos(15);

    private final Texts texts = Texts.forPackageOf(KeyTimeline.class);
    private final InsightSource source;
    private final NameLookup lookup;
    private final Supplier<ClockMapping> moment;
    private final TimelineViewModel model;
    private final TimelineChart chart;
    private final Label title = Labels.uncut(texts.text("worst.title"), "strip-title");
    private final Hyperlink wait = new Hyperlink();
    private final Hyperlink holder;
    private final Label empty = Labels.note("opened-empty", "muted");
    private Optional<WorstWait> worst = Optional.empty();
    private boolean isFramed;

    /**
     * Creates the pane without a key.
     *
     * @param pace the real clock, which limits the redraw rate
     */
    public KeyTimeline(InsightSource source, NameLookup lookup, Supplier<ClockMapping> moment, LongSupplier pace) {
        this.source = source;
        this.lookup = lookup;
        this.moment = moment;
        this.model = new TimelineViewModel(source, moment, (query, key) -> query.withOpened(Optional.of(key)));
        this.chart = new TimelineChart("opened", model, lookup, pace);
        this.holder =
                Links.to("", () -> new Subject.OfAddress(worst.orElseThrow().behind()));
        holder.setId("opened-behind");
        holder.getStyleClass().add(Labels.CUT_IN_MIDDLE);
        holder.visibleProperty().bind(holder.textProperty().isNotEmpty());
        wait.setId("opened-worst");
        wait.getStyleClass().add("link");
        wait.setMinWidth(USE_PREF_SIZE);
        wait.setTooltip(new Tooltip(texts.text("worst.hint")));
        wait.setOnAction(_ -> worst.ifPresent(this::showWait));
        title.setLabelFor(wait);
        getStyleClass().add("key-timeline");
        setMinWidth(0);
        setTop(new Toolbar(Panes.row(8, title, Panes.row(4, wait, holder)), Panes.spacer(), chart.controls()));
        setCenter(new StackPane(chart, empty));
    }

    /** Follows a key, or none while no key is opened. */
    public void show(Optional<Key> key) {
        if (key.isEmpty()) {
            model.clear();
            source.query(query -> query.withOpened(Optional.empty()));
        } else if (!key.map(Subject.OfKey::new).equals(model.subject())) {
            model.show(new Subject.OfKey(key.get()));
            isFramed = false;
            chart.restart();
        }
    }

    public void accept(Frame frame) {
        chart.accept(frame);
    }

    /** Advances the timeline to the displayed time. */
    public void tick() {
        if (chart.advance(moment.get().nowNanos())) {
            List<LockSpan> bars = model.isReady() ? model.line().spans() : List.of();
            worst = WorstWait.among(bars, model.nowNanos());
            if (!isFramed && !bars.isEmpty()) {
                // The history may bring earlier waits.
                isFramed = !isLoading();
                frame(bars);
            }
            chart.setVisible(model.isReady() && !model.hasNoActivity());
            empty.setText(chart.isVisible() ? "" : whyEmpty());
            describeWorst();
            chart.redraw();
        }
    }

    private boolean isLoading() {
        return source.newest().diagnosis().scope().loading().isPresent();
    }

    /** A key in use is shown in the present, from the start of its hold. Any other is shown where something happened. */
    private void frame(List<LockSpan> bars) {
        long nowNanos = model.nowNanos();
        LockSpan last = bars.getLast();
        if (nowNanos - Bars.end(last, nowNanos) > SHORTEST_NANOS / 2) {
            model.showAround(worst.map(WorstWait::bar).orElse(last));
        } else {
            long sinceNanos = bars.stream()
                    .filter(Bars::isOpen)
                    .mapToLong(LockSpan::fromNanos)
                    .min()
                    .orElse(nowNanos);
            model.followingProperty().set(true);
            model.setLength(Math.clamp((nowNanos - sinceNanos) * 3 / 2, SHORTEST_NANOS, LONGEST_NANOS));
        }
    }

    private void showWait(WorstWait shown) {
        isFramed = true;
        model.showAround(shown.bar());
        model.highlight(Optional.of(shown.bar()));
        chart.redraw();
    }

    private String whyEmpty() {
        return !model.isReady() || isLoading()
                ? texts.text("opened.loading")
                : texts.text("opened.empty", time(model.line().fromNanos()));
    }

    private void describeWorst() {
        String behind = worst.map(WorstWait::behind).orElse("");
        wait.setDisable(worst.isEmpty());
        wait.setText(worst.map(known -> texts.text(
                        behind.isEmpty() ? "worst" : "worst.behind",
                        Formats.duration(known.lastedNanos()),
                        time(known.bar().sinceNanos())))
                .orElseGet(this::noWait));
        holder.setText(behind.isEmpty() ? "" : lookup.client(behind));
    }

    private String noWait() {
        return model.isReady() && !isLoading() && knownMinutes() > 0
                ? texts.text("worst.none", Formats.duration(Duration.ofMinutes(knownMinutes())))
                : "–";
    }

    /** Whole minutes keep the sentence still. They are rounded down, so that it claims no time that was not seen. */
    private long knownMinutes() {
        long sinceNanos = model.line().gaps().stream()
                .mapToLong(Gap::toNanos)
                .reduce(model.line().fromNanos(), Math::max);
        return TimeUnit.NANOSECONDS.toMinutes(Math.min(TimeWindow.HOUR.nanos(), model.nowNanos() - sinceNanos));
    }

    private String time(long nanos) {
        ClockMapping now = moment.get();
        return Formats.moment(now.wallMillisAt(nanos), now.nowWallMillis());
    }
}
