package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.operations.analysis.incidents.Past;
import io.ticketing.app.operations.analysis.incidents.PastGroup;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * Shows a group of the past as one line that opens to its members. A group of one shows only that member, which stays the same
 * control when a second one arrives.
 */
final class PastGroupRow extends VBox implements PastPage.Row {
    private static final int MEMBERS_A_PAGE = 20;
    private static final PseudoClass SEVERAL = PseudoClass.getPseudoClass("several");
    private static final PseudoClass OPENED = PseudoClass.getPseudoClass("opened");

    private final Texts texts = Texts.forPackageOf(PastGroupRow.class);
    private final DetailsLink opener = new DetailsLink(
            "past-group-open", "", isOpen -> texts.text(isOpen ? "past.group.hide" : "past.group.show"), this::refresh);
    private final PastPage<PastRow> members;
    private @Nullable PastSummary line;
    private PastGroup group;
    private PastScene scene;

    PastGroupRow(PastGroup group, PastScene scene, OverviewRoutes routes) {
        this.group = group;
        this.scene = scene;
        this.members = new PastPage<>(MEMBERS_A_PAGE, Past::id, (one, now) -> new PastRow(one, now, routes));

        members.getStyleClass().add("past-members");
        getStyleClass().add("past-group");
        setMinHeight(USE_PREF_SIZE);
    }

    @Override
    public void show(PastGroup next, PastScene now) {
        if (group.size() == 1 && next.size() > 1) {
            opener.setOpen(members.isInUse());
        }
        group = next;
        scene = now;
        refresh();
    }

    private void refresh() {
        pseudoClassStateChanged(SEVERAL, group.size() > 1);
        pseudoClassStateChanged(OPENED, opener.isOpen());
        if (group.size() == 1) {
            members.show(List.of(group), scene);
            ItemLists.update(getChildren(), List.of(members));
            return;
        }
        PastCells cells = scene.cellsOf(group);
        if (line == null) {
            line = new PastSummary(opener, cells);
        }
        line.show(cells, scene.layout());
        Stream<Past> shown = opener.isOpen() ? group.members().stream() : Stream.empty();
        members.show(shown.map(one -> PastGroup.of(List.of(one))).toList(), scene);
        ItemLists.update(
                getChildren(),
                members.hasMorePages() ? List.of(line, members.pager(), members) : List.of(line, members));
    }

    /** Shows the members, if there are several. */
    void open() {
        opener.setOpen(true);
        refresh();
    }

    /** Opens the member with this id. */
    Optional<PastRow> open(Object id) {
        open();
        Optional<PastRow> row = members.turnTo(id);
        row.ifPresent(PastRow::open);
        return row;
    }

    @Override
    public boolean isInUse() {
        return isFocusWithin() || (group.size() > 1 ? opener.isOpen() : members.isInUse());
    }

    @Override
    public Stream<PastSummary> lines() {
        return Stream.concat(Stream.ofNullable(line).filter(_ -> group.size() > 1), members.lines());
    }
}
