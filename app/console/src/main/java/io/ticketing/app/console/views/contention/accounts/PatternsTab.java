package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Charts;
import io.ticketing.app.console.kit.Figure;
import io.ticketing.app.console.kit.FigureRow;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.LiveCell;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.ThemeColours;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.views.contention.routes.ContentionRoutes;
import io.ticketing.app.console.views.findings.CurrentFindings;
import io.ticketing.app.console.views.findings.FindingBanner;
import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.statistics.pattern.LeaseFit;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.columns.AccountColumns;
import io.ticketing.app.operations.columns.PatternColumns;
import io.ticketing.app.operations.columns.UseFormatter;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignI;
import org.kordamp.ikonli.materialdesign2.MaterialDesignK;

/** Shows the account of each pattern. Below it are the selected pattern's finding, lease check and contended keys. */
public final class PatternsTab extends StackPane implements View {
    /** These columns of the lease check are shown as figures in the details. */
    private static final List<String> FIGURES = List.of("HELD", "CLIENTS", "GRANTS", "WAIT_P50", "WAIT_P99");

    private static final PseudoClass CALM = PseudoClass.getPseudoClass("calm");

    private final Texts texts = Texts.forPackageOf(PatternsTab.class);
    private final UseFormatter uses = new UseFormatter();
    private final AccountsViewModel model;
    private final CurrentFindings findings;
    private final WindowClocks clocks;
    private final RowsTable<PatternSummary> table;
    private final Label name = Labels.of("", "strip-title", "mono", Labels.CUT_IN_MIDDLE);
    private final Label use = Labels.note("pattern-use", "muted");
    private final FindingBanner banner;
    private final FigureRow figures = new FigureRow("pattern-figures");
    private final LeasePane lease = new LeasePane();
    private final KeysTable keys;
    private final Button showKeys;
    private final Button timeline;
    private final VBox details;

    public PatternsTab(
            AccountsViewModel model, CurrentFindings findings, WindowClocks clocks, ContentionRoutes routes) {
        this.model = model;
        this.findings = findings;
        this.clocks = clocks;
        ThemeColours colours = new ThemeColours();
        table = new RowsTable<>("patterns-table", model.patterns, findings, clocks, routes.connect());
        table.setAccessibleText(texts.text("patterns"));
        FigureCell.install(table, AccountColumns.BY_PATTERN);
        table.decorate("VERDICT", (cell, row) -> mark(cell, row.value().fit()));
        banner = new FindingBanner("pattern-finding", findings);
        keys = new KeysTable(model.keys, findings, clocks, colours);
        showKeys = Buttons.of(
                "pattern-keys",
                texts.text("keys"),
                MaterialDesignK.KEY_VARIANT,
                () -> pattern().ifPresent(routes.showKeys()));
        timeline = Buttons.of(
                "pattern-timeline",
                texts.text("timeline"),
                MaterialDesignC.CHART_TIMELINE,
                () -> model.patterns.detailed().ifPresent(routes.showTimeline()));
        name.setId("pattern-name");
        details = Panes.column(
                "row-details",
                8,
                new Toolbar(name, showKeys, timeline, routes.free().button("pattern-free", model.patterns::detailed)),
                banner,
                lease,
                keys,
                figures,
                use);
        ScrollPane scroll = Panes.scrolling(details);
        scroll.setFocusTraversable(true);
        scroll.setAccessibleText(texts.text("chart"));
        scroll.setMinHeight(0);
        getChildren().addAll(colours.node(), Panes.split(0.36, table, scroll));
    }

    private static void mark(LiveCell<?> cell, LeaseFit fit) {
        switch (fit) {
            case TOO_SHORT -> cell.icon(MaterialDesignA.ALERT_OCTAGON, "mark-alarm");
            case TIGHT, OVERDUE -> cell.icon(MaterialDesignA.ALERT, "mark-warning");

            case NEEDLESSLY_LONG, RARELY_NEEDED, LEFT_TO_EXPIRE ->
                cell.icon(MaterialDesignI.INFORMATION_OUTLINE, "tree-icon");
            case FITS, UNKNOWN -> cell.setGraphic(null);
        }
        cell.pseudoClassStateChanged(CALM, fit == LeaseFit.FITS || fit == LeaseFit.UNKNOWN);
    }

    private Optional<KeyPattern> pattern() {
        return model.patterns.detailed().map(subject -> ((Subject.OfPattern) subject).pattern());
    }

    @Override
    public void accept(Frame frame) {
        table.accept(frame);
        keys.accept(frame);
    }

    @Override
    public void tick(long nowNanos) {
        model.updatePatterns(clocks.paceNanos());
        table.tick(nowNanos);
        keys.tick(nowNanos);
        details.setVisible(pattern().isPresent());
        pattern().ifPresent(which -> describe(which, model.patterns.selected().map(LiveRow::value)));
    }

    private void describe(KeyPattern pattern, Optional<PatternSummary> row) {
        name.setText(PatternColumns.ALL.name(pattern));
        showKeys.setVisible(!pattern.equals(PatternAccounts.OTHERS));
        timeline.setVisible(showKeys.isVisible());
        banner.show(model.patterns.detailed());
        lease.show(row);
        figures.show(row.map(PatternsTab::figuresOf).orElse(List.of()));
        // Beside a warning, a sentence on what is normal would read as if all were well.
        boolean isTroubled = findings.isTroubled(new Subject.OfPattern(pattern));
        use.setText(row.filter(_ -> !isTroubled)
                .map(PatternSummary::profile)
                .map(uses::explanation)
                .orElse(""));
    }

    private static List<Figure> figuresOf(PatternSummary row) {
        return FIGURES.stream()
                .map(id -> new Figure(
                        PatternColumns.ALL.title(id), PatternColumns.ALL.get(id).text(row, 0)))
                .filter(figure -> !figure.value().isEmpty())
                .toList();
    }

    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        return List.of(
                new Exportable.Table("by-pattern", () -> model.patterns.sheet(AccountColumns.BY_PATTERN, now.get())),
                new Exportable.Table("patterns", () -> model.patterns.sheet(PatternColumns.ALL, now.get())),
                new Exportable.Table("contention", () -> model.keys.columns().sheet(model.allKeys(), now.get())),
                new Exportable.Chart("contention-chart", () -> drawing(now.get())));
    }

    private Drawing drawing(ClockMapping now) {
        ContentionChart chart = new ContentionChart(model.keys.columns(), model.allKeys(), now.nowNanos());
        return Charts.at(
                texts.text("contended"), now.nowWallMillis(), Charts.WIDTH, chart.height(Charts.EM), chart::draw);
    }
}
