package io.ticketing.app.console.views.keys.own;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.CutColumn;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.RequestEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.geometry.Insets;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The bar below every view with the keys that the console holds, waits for or has lost. Use it only on the JavaFX thread. */
public final class OwnRequestsBar extends HBox {
    private static final int MAX_LINES = 3;
    private static final double LINE_EMS = 3.4;
    /** The share of the window's height that the lines may take. A projector needs the rest for the view. */
    private static final double USUAL_SHARE = 0.16;

    private static final double UNFOLDED_SHARE = 0.5;
    private static final PseudoClass URGENT = PseudoClass.getPseudoClass("urgent");

    private final Texts texts = Texts.forPackageOf(OwnRequestsBar.class);
    private final CutColumn cuts = new CutColumn();
    private final OwnRequests requests;
    private final Consumer<RequestEntry> showStory;
    private final ShownRequests choice;
    private final List<OwnLinePane> panes = new ArrayList<>();
    private final VBox column = new VBox();
    private final Button more;
    private boolean isUnfolded;
    private Optional<OwnLine> mostUrgentHidden = Optional.empty();

    /**
     * Creates a hidden bar.
     *
     * @param showStory opens the list of all requests, and selects this one
     */
    public OwnRequestsBar(OwnRequests requests, Consumer<RequestEntry> showStory) {
        this.requests = requests;
        this.showStory = showStory;
        choice = new ShownRequests(requests.keys()::blocksOthers);
        more = Buttons.of("own-more", "", this::pressMore);
        more.managedProperty().bind(more.visibleProperty());
        setId("own-requests");
        setHgrow(column, Priority.ALWAYS);
        column.setMinWidth(0);
        setMargin(more, new Insets(0, 8, 0, 8));
        getChildren().addAll(column, more);
        managedProperty().bind(visibleProperty());
        setVisible(false);
    }

    /** Shows the requests as they stand now, even in a window that shows the past. */
    public void tick() {
        ClockMapping now = requests.now();
        List<OwnLine> all = requests.lines(now.nowNanos());
        List<OwnLine> shown = choice.update(all, maxLines(), !panes.isEmpty() && (isHover() || hasKeyboard()));
        isUnfolded &= shown.size() > 1;
        setVisible(!shown.isEmpty());
        setLineCount(shown.size());
        for (int i = 0; i < shown.size(); i++) {
            panes.get(i).show(shown.get(i), now);
        }
        showMore(all.stream()
                .filter(line -> choice.isPending(line) && !choice.isShown(line))
                .toList());
        requests.refreshDialog();
    }

    /** A button also keeps the focus after a click, when the operator has long turned to something else. */
    private boolean hasKeyboard() {
        return isFocusWithin() && getScene().getFocusOwner().isFocusVisible();
    }

    private void showMore(List<OwnLine> hidden) {
        mostUrgentHidden = hidden.stream().min(Comparator.comparing(OwnLine::state));
        String name = mostUrgentHidden
                .map(line -> switch (line.state()) {
                    case ENDING -> "own.more.ending";
                    case LOST -> "own.more.lost";
                    case FAILED -> "own.more.failed";
                    case HELD, RUNNING, DONE -> "own.more";
                })
                .orElse("own.more");
        more.setVisible(!hidden.isEmpty() || isUnfolded);
        more.setText(hidden.isEmpty() ? texts.text("own.fewer") : texts.text(name, hidden.size()));
        more.pseudoClassStateChanged(URGENT, !name.equals("own.more"));
    }

    /** Unfolds or folds the bar. If even the unfolded bar had no room for a line, Actions shows that line. */
    private void pressMore() {
        mostUrgentHidden.filter(_ -> isUnfolded).ifPresent(line -> {
            choice.noteSeen(line);
            showStory.accept(line.shown());
        });
        isUnfolded = !isUnfolded;
        choice.update(requests.lines(requests.now().nowNanos()), maxLines(), false);
    }

    private int maxLines() {
        return isUnfolded ? linesIn(UNFOLDED_SHARE) : Math.min(MAX_LINES, linesIn(USUAL_SHARE));
    }

    private int linesIn(double share) {
        return getScene() == null
                ? MAX_LINES
                : Math.max(1, (int) (share
                        * getScene().getHeight()
                        / (LINE_EMS * more.getFont().getSize())));
    }

    private void setLineCount(int count) {
        while (panes.size() > count) {
            column.getChildren().remove(panes.removeLast());
        }
        while (panes.size() < count) {
            panes.add(new OwnLinePane(requests, cuts, this::end, showStory));
            column.getChildren().add(panes.getLast());
        }
    }

    /** Removes the lines of the requests that have done what the operator wanted. A loss stays, and a failure stays until the next request. */
    public void dismissDone() {
        choice.dismiss(line -> line.state() == OwnLine.State.DONE);
    }

    private void end(OwnLine line) {
        requests.end(line);
        if (!line.isDue()) {
            choice.dismiss(other -> other.id() == line.id());
        }
    }
}
