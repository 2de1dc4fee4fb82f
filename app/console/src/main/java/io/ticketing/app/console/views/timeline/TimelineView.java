package io.ticketing.app.console.views.timeline;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Clipboards;
import io.ticketing.app.console.kit.DrawingPane;
import io.ticketing.app.console.kit.EmptyView;
import io.ticketing.app.console.kit.FilterKeys;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Links;
import io.ticketing.app.console.kit.MissingLetters;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.Segments;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.kit.keyboard.Shortcut;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.client.SubjectNames;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.output.export.FormulaEscaper;
import io.ticketing.app.operations.output.export.RowSource;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.ExportedNames;
import io.ticketing.app.operations.settings.names.NameLookup;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Orientation;
import javafx.geometry.Point2D;
import javafx.scene.AccessibleRole;
import javafx.scene.Cursor;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignM;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/** Shows the holds and waits over time, for one key or for all keys of one client. */
public final class TimelineView extends BorderPane implements View {
    private static final double ZOOM = 1.6;
    private static final double STEP_SHARE = 0.1;
    private static final int ROWS_PER_WHEEL_STEP = 3;

    /** JavaFX reports this distance for one notch of a wheel. */
    private static final double WHEEL_STEP_PIXELS = 40;

    /** One swipe on a trackpad covers several hundred pixels. */
    private static final double SWIPE_STEP_PIXELS = 160;

    private static final long REFRESH_NANOS = 200_000_000L;
    private static final long SLOW_REFRESH_NANOS = 500_000_000L;

    /** A timeline with more holds and waits than this is refreshed at the slow rate. */
    private static final int MANY_BARS = 1_500;

    private final Texts texts = Texts.forPackageOf(TimelineView.class);
    private final TimelineFormatter formatter;
    private final NameLookup lookup;
    private final TimelineViewModel model;
    private final TimelineRenderer renderer;
    private final DrawingPane canvas;
    private final ScrollBar scrollBar = new ScrollBar();
    private final TextField subject = new TextField();
    private final ObjectProperty<SubjectKind> kind = new SimpleObjectProperty<>(SubjectKind.KEY);
    private final Label problem = Labels.note("timeline-problem", "problem", "timeline-note");
    private final Label clockWarning = Labels.note("timeline-clock", "warning-line", "timeline-note");
    private final Label length = Labels.uncut("", "muted");
    private final Label summary = Labels.of("", Labels.CUT_AT_END);
    private final Label facts = Labels.of("", "hint", Labels.CUT_AT_END);
    private final Button detailsButton = Buttons.of("timeline-open", texts.text("open"), this::openSubject);
    private final BorderPane chart = new BorderPane();
    private final EmptyView empty;
    private final KeySuggestions suggestions;
    private final LongSupplier pace;
    private final Runnable connect;
    private final Runnable showKeys;
    private Optional<Point2D> pointer = Optional.empty();
    private boolean isConnected;
    private boolean isRefreshDue = true;
    private long refreshedNanos;
    private double draggedFromX;

    private enum SubjectKind {
        KEY,
        CLIENT
    }

    /**
     * Creates the view.
     *
     * @param pace the real clock, which limits the redraw rate
     * @param connect runs when the user presses the placeholder's button while no server is chosen
     * @param showKeys runs when the user presses that button while a server is chosen
     */
    public TimelineView(
            TimelineViewModel model, NameLookup lookup, LongSupplier pace, Runnable connect, Runnable showKeys) {
        this.model = model;
        this.lookup = lookup;
        this.formatter = new TimelineFormatter(texts, lookup);
        this.renderer = new TimelineRenderer(model, formatter);
        this.canvas = new DrawingPane(renderer::draw);
        this.pace = pace;
        this.connect = connect;
        this.showKeys = showKeys;
        this.empty = new EmptyView(MaterialDesignC.CHART_TIMELINE, texts, "empty.none");
        this.suggestions = new KeySuggestions(lookup, key -> {
            show(new Subject.OfKey(key));
            subject.requestFocus();
        });
        empty.getChildren().add(empty.getChildren().size() - 1, suggestions);
        getStyleClass().add("timeline-view");
        setTop(new VBox(toolbar(), problem, clockWarning));
        chart.setCenter(canvas);
        chart.setRight(scrollBar());
        chart.setBottom(details());
        setCenter(new StackPane(chart, empty));
        handlePointer();
        handleKeys();
        showChartOrPlaceholder();
        sceneProperty().addListener((_, _, scene) -> {
            isRefreshDue = true;
            if (scene != null && model.subject().isEmpty()) {
                model.worstKey().ifPresent(this::show);
            }
        });
        Retranslation.onLanguageChange(this, () -> isRefreshDue = true);
    }

    private Toolbar toolbar() {
        subject.setId("timeline-subject");
        subject.getStyleClass().add("mono");
        Retranslation.bind(subject.promptTextProperty(), () -> texts.text("prompt." + kind.get()), kind);
        subject.accessibleTextProperty().bind(subject.promptTextProperty());
        FilterKeys.markAsFilter(subject);
        subject.setPrefColumnCount(20);
        subject.setOnAction(_ -> showTyped());
        HBox.setHgrow(subject, Priority.ALWAYS);
        HBox controls = Panes.row(
                8,
                length,
                button("zoom-out", MaterialDesignM.MAGNIFY_MINUS_OUTLINE, () -> zoom(ZOOM, 0.5)),
                button("zoom-in", MaterialDesignM.MAGNIFY_PLUS_OUTLINE, () -> zoom(1 / ZOOM, 0.5)),
                follow(),
                button("copy", MaterialDesignC.CONTENT_COPY, this::copy));
        controls.disableProperty().bind(chart.visibleProperty().not());
        length.getStyleClass().add("timeline-length");
        return new Toolbar(
                Labels.of(texts.text("title"), "view-title"),
                Segments.of("timeline", value -> texts.text("subject." + value), kind),
                subject,
                detailsButton,
                controls);
    }

    private void openSubject() {
        open(model.subject());
    }

    private ToggleButton follow() {
        ToggleButton follow = new ToggleButton(texts.text("follow"), Icons.of(MaterialDesignP.PLAY));
        follow.setId("timeline-follow");
        follow.setMinWidth(Region.USE_PREF_SIZE);
        follow.selectedProperty().bindBidirectional(model.followingProperty());
        return follow;
    }

    private Button button(String name, Ikon icon, Runnable action) {
        return Buttons.icon("timeline-" + name, texts.text("button." + name), icon, action);
    }

    /** Creates the scroll bar. It takes up its space even while it is hidden, so that the bars never jump sideways. */
    private ScrollBar scrollBar() {
        scrollBar.setId("timeline-lanes");
        scrollBar.setOrientation(Orientation.VERTICAL);
        scrollBar.setMax(0);
        scrollBar.visibleProperty().bind(scrollBar.maxProperty().greaterThan(0));
        scrollBar.valueProperty().addListener((_, _, value) -> {
            renderer.scrollTo((int) Math.round(value.doubleValue()));
            canvas.draw();
        });
        return scrollBar;
    }

    private Node details() {
        summary.setId("timeline-summary");
        facts.setId("timeline-facts");
        VBox details = Panes.column("timeline-details", 2, summary, facts);
        details.setMinWidth(0);
        return details;
    }

    private void showTyped() {
        problem.setText(model.showTyped(subject.getText(), kind.get() == SubjectKind.CLIENT)
                .map(wrong -> texts.text("problem." + wrong))
                .orElse(""));
        scrollBar.setValue(0);
        isRefreshDue = true;
    }

    /** Shows the timeline of the given key or client. */
    public void show(Subject next) {
        model.show(next);
        kind.set(
                next instanceof Subject.OfKey || next instanceof Subject.OfPattern
                        ? SubjectKind.KEY
                        : SubjectKind.CLIENT);
        subject.setText(
                next instanceof Subject.OfKey ofKey ? MissingLetters.forField(ofKey.key()) : SubjectNames.name(next));
        problem.setText("");
        scrollBar.setValue(0);
        isRefreshDue = true;
    }

    public void clear() {
        model.clear();
        subject.clear();
        problem.setText("");
        isRefreshDue = true;
    }

    private void handlePointer() {
        canvas.setId("timeline-canvas");
        canvas.getStyleClass().add("timeline-canvas");
        canvas.setMinSize(100, 80);
        canvas.addEventHandler(ScrollEvent.SCROLL, this::wheelTurned);
        canvas.addEventHandler(MouseEvent.MOUSE_PRESSED, event -> {
            canvas.requestFocus();
            draggedFromX = event.getX();
        });
        canvas.addEventHandler(MouseEvent.MOUSE_DRAGGED, event -> {
            pointer = Optional.of(new Point2D(event.getX(), event.getY()));
            move((draggedFromX - event.getX()) / renderer.layout().plotWidth());
            draggedFromX = event.getX();
        });
        canvas.addEventHandler(MouseEvent.MOUSE_MOVED, event -> {
            pointer = Optional.of(new Point2D(event.getX(), event.getY()));
            showDetails();
        });
        canvas.addEventHandler(MouseEvent.MOUSE_CLICKED, event -> {
            if (event.getButton() == MouseButton.PRIMARY && event.isStillSincePress()) {
                open(renderer.linkAt(event.getX(), event.getY()).flatMap(Lane::subject));
            }
        });
        canvas.setOnMouseExited(_ -> {
            pointer = Optional.empty();
            model.highlight(Optional.empty());
            redraw();
        });
        chart.hoverProperty().addListener((_, _, isInside) -> model.setKeepsRows(isInside));
    }

    /** Zooms, or scrolls the rows if the pointer is over their labels. */
    private void wheelTurned(ScrollEvent event) {
        // Only a gesture has a total distance.
        double steps = event.getDeltaY() / (event.getTotalDeltaY() == 0 ? WHEEL_STEP_PIXELS : SWIPE_STEP_PIXELS);
        double share = renderer.layout().shareAt(event.getX());
        if (share < 0) {
            scroll(-steps * ROWS_PER_WHEEL_STEP);
        } else if (steps != 0 && !event.isInertia()) {
            zoom(Math.pow(ZOOM, -steps), share);
        }
    }

    private void handleKeys() {
        canvas.addEventHandler(KeyEvent.KEY_PRESSED, this::keyPressed);
        canvas.setFocusTraversable(true);
        canvas.setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        canvas.setAccessibleText(texts.text("title"));
        canvas.accessibleHelpProperty().bind(summary.textProperty().concat(" ").concat(facts.textProperty()));
    }

    private void keyPressed(KeyEvent event) {
        if (!Shortcut.isPlain(event)) {
            return;
        }
        switch (event.getCode()) {
            case PLUS, ADD, EQUALS -> zoom(1 / ZOOM, 0.5);
            case MINUS, SUBTRACT -> zoom(ZOOM, 0.5);
            case LEFT -> step(-1, event.isShiftDown());
            case RIGHT -> step(1, event.isShiftDown());
            case UP -> scroll(-1);
            case DOWN -> scroll(1);
            case PAGE_UP -> scroll(-renderer.layout().rowCapacity());
            case PAGE_DOWN -> scroll(renderer.layout().rowCapacity());
            case ENTER -> open(model.highlightedLane().flatMap(Lane::subject));
            case SPACE ->
                model.followingProperty().set(!model.followingProperty().get());
            default -> {
                return;
            }
        }
        event.consume();
    }

    private void open(Optional<Subject> linked) {
        linked.ifPresent(found -> Links.open(this, found));
    }

    private void step(int direction, boolean isToNextBar) {
        if (!isToNextBar) {
            move(direction * STEP_SHARE);
            return;
        }
        pointer = Optional.empty();
        model.highlightNeighbor(direction);
        model.highlighted().ifPresent(this::scrollTo);
        redraw();
    }

    private void scrollTo(LockSpan bar) {
        int first = (int) Math.round(scrollBar.getValue());
        int last = first + Math.max(0, renderer.layout().rowCapacity() - 1);
        IntStream.range(0, model.rows().size())
                .filter(row -> model.rows().get(row).bars().contains(bar))
                .findFirst()
                .ifPresent(row -> scroll(row - Math.clamp(row, first, last)));
    }

    private void scroll(double byRows) {
        int hidden = renderer.rowsOutOfSight();
        int shown = Math.max(1, renderer.layout().rowCapacity());
        scrollBar.setMax(hidden);
        scrollBar.setVisibleAmount(hidden * shown / (double) (hidden + shown));
        scrollBar.setBlockIncrement(shown);
        scrollBar.setValue(Math.clamp(scrollBar.getValue() + byRows, 0, hidden));
    }

    private void zoom(double factor, double share) {
        model.zoom(factor, share);
        redraw();
    }

    private void move(double share) {
        model.move(share);
        redraw();
    }

    private void copy() {
        Clipboards.copy(model.bars().stream()
                .map(span -> FormulaEscaper.escaped(formatter.line(span, model)))
                .collect(Collectors.joining("\n")));
    }

    /** Returns the exports of the displayed time range. */
    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        return List.of(
                new Exportable.Chart(
                        "timeline-chart",
                        () -> TimelinePicture.of(model, new TimelineFormatter(texts, new ExportedNames(lookup)))),
                new Exportable.Table(
                        "timeline", () -> new BarColumns(model.nowNanos(), model.wallAt(), new ExportedNames(lookup))
                                .sheet(RowSource.of(model.bars()))));
    }

    @Override
    public void accept(Frame frame) {
        formatter.setUndated(frame.state().undated());
        boolean wasConnected = isConnected;
        isConnected = frame.state().target().isPresent();
        isRefreshDue |= isConnected != wasConnected;
    }

    /** Advances the timeline a few times a second, and less often when there are many bars. */
    @Override
    public void tick(long nowNanos) {
        long interval = model.line().spans().size() > MANY_BARS ? SLOW_REFRESH_NANOS : REFRESH_NANOS;
        long paceNanos = pace.getAsLong();
        if (!isRefreshDue && paceNanos - refreshedNanos < interval) {
            return;
        }
        refreshedNanos = paceNanos;
        model.tick(nowNanos);
        isRefreshDue = model.isLoading();
        showChartOrPlaceholder();
        clockWarning.setText(chart.isVisible() ? formatter.clockWarning(model.line(), model.span()) : "");
        redraw();
    }

    private void showChartOrPlaceholder() {
        boolean isEmpty = model.subject().isEmpty() || model.hasNoActivity() || (!isConnected && !model.isReady());
        // The details of an owner or a connection are this timeline.
        detailsButton.setDisable(model.subject()
                .filter(shown -> !(shown instanceof Subject.OfOwner || shown instanceof Subject.OfConnection))
                .isEmpty());
        chart.setVisible(!isEmpty);
        empty.setVisible(isEmpty);
        if (!isEmpty) {
            return;
        }
        if (isConnected) {
            empty.showMessage(model.subject().isEmpty() ? "empty.subject" : "empty.idle");
            empty.setButton(texts.text("empty.keys"), showKeys);
        } else {
            empty.showMessage("empty.none");
            empty.setButton(texts.text("empty.connect"), connect);
        }
        suggestions.show(isConnected ? model.suggestions() : List.of());
    }

    private void redraw() {
        length.setText(formatter.length(model.span()));
        if (chart.isVisible()) {
            canvas.draw();
            scroll(0);
            showDetails();
        }
    }

    /** Describes what is under the pointer, or else the bar that was chosen with the keyboard. */
    private void showDetails() {
        Optional<LockSpan> before = model.highlighted();
        pointer.ifPresent(point -> model.highlight(renderer.at(point.getX(), point.getY())));
        if (!model.highlighted().equals(before)) {
            canvas.draw();
        }
        TimelineFormatter.Details details = model.highlighted()
                .map(bar -> formatter.details(bar, model))
                .or(() -> pointer.flatMap(this::detailsOfBackground))
                .orElseGet(formatter::hint);
        canvas.setCursor(
                pointer.flatMap(point -> renderer.linkAt(point.getX(), point.getY()))
                                .isPresent()
                        ? Cursor.HAND
                        : null);
        summary.setText(details.summary());
        facts.setText(details.facts());
    }

    private Optional<TimelineFormatter.Details> detailsOfBackground(Point2D point) {
        return renderer.linkAt(point.getX(), point.getY())
                .map(formatter::link)
                .or(() -> renderer.gapAt(point.getX()).map(gap -> formatter.details(gap, model)))
                .or(() -> renderer.waitersTimeAt(point.getX(), point.getY())
                        .map(nanos -> formatter.waitersAt(nanos, model)));
    }
}
