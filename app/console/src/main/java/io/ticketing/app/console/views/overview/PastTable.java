package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.operations.analysis.incidents.Past;
import io.ticketing.app.operations.analysis.incidents.PastFilter;
import io.ticketing.app.operations.analysis.incidents.PastGroup;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Shows groups of the past under their titles. The times in which nobody watched are one row at the foot of every page. */
final class PastTable extends VBox {
    private final Texts texts = Texts.forPackageOf(PastTable.class);
    private final List<PastColumn> expendable;
    private final Consumer<Node> scrollTo;
    private final Toolbar bar;
    private final Label count = Labels.uncut("", "hint");
    private final Label none = Labels.paragraph("", "hint", "past-none");
    private final PastHeader header;
    private final PastPage<PastGroupRow> page;
    private final PastPage<PastGroupRow> gaps;
    private @Nullable PastContent content;
    private @Nullable PastScene scene;

    /**
     * Creates the table.
     *
     * @param expendable the columns that give way in a narrow window, in that order
     * @param scrollTo brings a row into view
     */
    PastTable(
            String id,
            String title,
            int pageSize,
            List<PastColumn> expendable,
            OverviewRoutes routes,
            Consumer<Node> scrollTo) {
        this.expendable = expendable;
        this.scrollTo = scrollTo;
        this.header = new PastHeader(id, this::sortBy);
        BiFunction<PastGroup, PastScene, PastGroupRow> newRow = (group, now) -> new PastGroupRow(group, now, routes);
        this.page = new PastPage<>(pageSize, Past::likeness, newRow);
        this.gaps = new PastPage<>(1, Past::likeness, newRow);
        this.bar = new Toolbar(Labels.uncut(title, "past-heading"), count, Panes.spacer(), page.pager());
        setId(id);
        getStyleClass().add("past-table");
        setMinHeight(USE_PREF_SIZE);
        setVisible(false);
        managedProperty().bind(visibleProperty());
        VBox frame = Panes.column("past-frame", 0, header, page, none, gaps);
        // A link would handle the key itself, and go to whatever lies below it.
        frame.addEventFilter(KeyEvent.KEY_PRESSED, this::step);
        getChildren().addAll(bar, frame);
    }

    /** Puts the filter beside this table's title, and takes it from wherever it was. */
    void adopt(Node filter) {
        if (!bar.getChildren().contains(filter)) {
            bar.getChildren().add(1, filter);
        }
    }

    /** Shows the rows of a source, and returns what it has made of them. */
    PastContent show(
            PastContent.Source source, PastFilter filter, OverviewSnapshot now, OverviewRange range, boolean hasDates) {
        PastContent next = PastContent.of(source, filter, content);
        PastOrder order = scene == null ? PastOrder.NEWEST_FIRST : scene.order();
        refresh(next, new PastScene(now, new PastLayout(expendable, range, hasDates), order, source.filter()));
        return next;
    }

    private void sortBy(PastColumn column) {
        if (scene != null && content != null) {
            refresh(content, scene.with(scene.order().by(column)));
        }
    }

    private void refresh(PastContent next, PastScene now) {
        content = next;
        scene = now;
        boolean hasGroups = next.matching() > next.groups().size();
        boolean isFiltered = !now.filter().isBlank();
        List<Past> unwatched = next.source().gaps();
        header.show(now, hasGroups);
        page.show(next.groups(), now);
        gaps.show(unwatched.isEmpty() ? List.of() : List.of(PastGroup.of(unwatched)), now);
        none.setText(isFiltered && next.matching() == 0 ? texts.text("past.none") : "");
        count.setText(
                isFiltered
                        ? texts.text("past.matching", next.matching(), next.total())
                        : hasGroups ? texts.text("past.total", next.total()) : "");
    }

    private List<PastGroup> groups() {
        return content == null ? List.of() : content.groups();
    }

    /** Turns to the row with this id, and opens it. */
    Optional<PastRow> open(Object id) {
        return groups().stream()
                .flatMap(group -> group.members().stream())
                .filter(row -> row.id().equals(id))
                .findFirst()
                .flatMap(row -> page.turnTo(row.likeness()))
                .flatMap(group -> group.open(id));
    }

    /** Shows the members of the only group, if there is just one. */
    void openOnlyGroup() {
        if (groups().size() == 1) {
            page.turnTo(groups().getFirst().newest().likeness()).ifPresent(PastGroupRow::open);
        }
    }

    Optional<PastSummary> firstLine() {
        return page.lines().findFirst();
    }

    /** The arrow keys go from row to row, so that nobody has to tab through the links of each. */
    private void step(KeyEvent event) {
        if (!(event.getTarget() instanceof ButtonBase)
                || (event.getCode() != KeyCode.UP && event.getCode() != KeyCode.DOWN)) {
            return;
        }
        List<PastSummary> shown = Stream.concat(page.lines(), gaps.lines())
                .filter(PastSummary::canTakeFocus)
                .toList();
        // The parent of a group's line also has the focus of its members, which come later.
        int at = IntStream.range(0, shown.size())
                .filter(index -> shown.get(index).getParent().isFocusWithin())
                .max()
                .orElse(-1);
        int wanted = at + (event.getCode() == KeyCode.UP ? -1 : 1);
        if (wanted >= 0 && wanted < shown.size()) {
            shown.get(wanted).focus();
            scrollTo.accept(shown.get(wanted));
            event.consume();
        }
    }
}
