package io.ticketing.app.console.views.contention;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Segments;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.views.contention.accounts.AccountsViewModel;
import io.ticketing.app.console.views.contention.accounts.ClientsTab;
import io.ticketing.app.console.views.contention.accounts.PatternsTab;
import io.ticketing.app.console.views.contention.accounts.PeriodTab;
import io.ticketing.app.console.views.contention.blockers.BlockersTab;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.Statistic;
import io.ticketing.app.operations.analysis.periods.ContentionRange;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import org.controlsfx.control.SegmentedButton;

/** Shows who waits for whom and what has changed, in a tab each for blockers, patterns and clients. */
public final class ContentionView extends BorderPane implements View {
    private final Texts texts = Texts.forPackageOf(ContentionView.class);
    private final ObjectProperty<Tab> tab = new SimpleObjectProperty<>(Tab.BLOCKERS);
    private final Map<Tab, View> views = new EnumMap<>(Tab.class);
    private final Map<Tab, PeriodTab> periods = new EnumMap<>(Tab.class);
    private final ObjectProperty<ContentionRange> range;
    private final StackPane tabs = new StackPane();
    private final Label leftOut = Labels.note("contention-left-out", "hint", "left-out");
    private final Label awaited = Labels.of(texts.text("awaited"), "hint");
    private final InsightSource source;
    private long tickedNanos;

    private enum Tab {
        BLOCKERS(Statistic.BLOCKERS),
        PATTERNS(Statistic.PATTERNS),
        CLIENTS(Statistic.CLIENTS);

        private final Statistic statistic;

        Tab(Statistic statistic) {
            this.statistic = statistic;
        }
    }

    /**
     * Creates the view.
     *
     * @param model holds the filter, the range and the chosen rows
     * @param ofPeriods the tabs of the patterns and the clients for a day or more. A replay has none, because its recording lacks the sums
     */
    public ContentionView(
            AccountsViewModel model,
            InsightSource source,
            BlockersTab blockers,
            PatternsTab patterns,
            ClientsTab clients,
            List<PeriodTab> ofPeriods) {
        this.source = source;
        this.range = model.rangeProperty();
        add(views, Tab.BLOCKERS, blockers);
        add(views, Tab.PATTERNS, patterns);
        add(views, Tab.CLIENTS, clients);
        if (!ofPeriods.isEmpty()) {
            add(periods, Tab.PATTERNS, ofPeriods.getFirst());
            add(periods, Tab.CLIENTS, ofPeriods.getLast());
        }
        TextField filter = Inputs.filter("contention-filter", texts.text("filter"));
        filter.textProperty().bindBidirectional(model.filterProperty());
        // The hidden filter keeps its space, so that the choice of period stays in its place.
        filter.visibleProperty().bind(tab.isNotEqualTo(Tab.BLOCKERS));
        getStyleClass().add("contention-view");
        tabs.setMinSize(0, 0);
        setMinSize(0, 0);
        setTop(new Toolbar(
                Labels.of(texts.text("title"), "view-title"),
                Segments.of("contention", one -> texts.text("tab." + one), tab),
                filter,
                Labels.uncut(texts.text("window.label"), "muted"),
                ranges()));
        StackPane content = new StackPane(tabs, awaited);
        content.setMinSize(0, 0);
        setCenter(content);
        setBottom(leftOut);
        // Blockers are of the present, and have no long range.
        tab.subscribe(() -> {
            range.set(tab.get() == Tab.BLOCKERS ? range.get().live() : range.get());
            follow();
        });
        range.subscribe(() -> {
            tab.set(tab.get() == Tab.BLOCKERS && range.get().period().isPresent() ? Tab.PATTERNS : tab.get());
            follow();
        });
        showOne();
    }

    private SegmentedButton ranges() {
        SegmentedButton segments = Segments.of(
                "contention",
                one -> one.period().isPresent() ? texts.text("period." + one) : Formats.duration(one.length()),
                range);
        if (periods.isEmpty()) {
            segments.getButtons().remove(TimeWindow.values().length, ContentionRange.values().length);
        }
        return segments;
    }

    private void follow() {
        showOne();
        tick(tickedNanos);
    }

    private void showOne() {
        tabs.getChildren().forEach(content -> content.setVisible(content.equals(shown())));
    }

    private <V extends Region & View> void add(Map<Tab, ? super V> into, Tab which, V content) {
        into.put(which, content);
        content.setMinSize(0, 0);
        content.managedProperty().bind(content.visibleProperty());
        tabs.getChildren().add(content);
    }

    @Override
    public void showPart(String id) {
        tab.set(
                switch (id) {
                    case "patterns" -> Tab.PATTERNS;
                    case "clients" -> Tab.CLIENTS;
                    default -> Tab.BLOCKERS;
                });
    }

    @Override
    public Optional<String> shownPart() {
        return Optional.of(tab.get().name().toLowerCase(Locale.ROOT));
    }

    @Override
    public void accept(Frame frame) {
        views.values().forEach(view -> view.accept(frame));
        periods.values().forEach(view -> view.accept(frame));
    }

    @Override
    public void tick(long nowNanos) {
        tickedNanos = nowNanos;
        shown().tick(nowNanos);
        Optional<PeriodTab> period = shownPeriod();
        // An empty table would say that nobody waits. The banner above the view says why it is missing.
        tabs.setVisible(period.isPresent() || !source.newest().missing().contains(tab.get().statistic));
        awaited.setVisible(period.isEmpty() && source.newest().isAwaited());
        leftOut.setText(period.map(PeriodTab::note).orElseGet(() -> leftOutOf(source.newest())));
    }

    private View shown() {
        return shownPeriod().<View>map(view -> view).orElseGet(() -> Objects.requireNonNull(views.get(tab.get())));
    }

    private Optional<PeriodTab> shownPeriod() {
        return range.get().period().map(_ -> periods.get(tab.get()));
    }

    /** Returns a note on what is missing from the statistics, or an empty string if they are complete. */
    private String leftOutOf(InsightSnapshot snapshot) {
        InsightSnapshot.LeftOut left = snapshot.leftOut();
        return Stream.of(
                        Map.entry("missed", snapshot.missed()),
                        Map.entry("leftout", left.subjects()),
                        Map.entry("leftout.waits", left.waits()),
                        Map.entry("leftout.holds", left.holds()))
                .filter(part -> part.getValue() > 0)
                .map(part -> texts.text(part.getKey(), Formats.count(part.getValue())))
                .reduce((before, next) -> texts.text("both", before, next))
                .orElse("");
    }

    /** Hidden tabs are not kept up to date, so each is refreshed just before it is exported. */
    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        return Stream.concat(Stream.of(shown()), (shownPeriod().isPresent() ? periods : views).values().stream())
                .distinct()
                .flatMap(view -> view.exports(now).stream()
                        .map(one -> one.after(() -> view.tick(now.get().nowNanos()))))
                .toList();
    }
}
