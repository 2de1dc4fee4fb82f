package io.ticketing.app.ui.timeline;

import io.ticketing.app.export.ClockMapping;
import io.ticketing.app.export.Exportable;
import io.ticketing.app.export.FormulaEscaper;
import io.ticketing.app.export.RowSource;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.client.SubjectNames;
import io.ticketing.app.names.NameLookup;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.kit.Clipboards;
import io.ticketing.app.ui.kit.DrawingPane;
import io.ticketing.app.ui.kit.EmptyView;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.ui.kit.Toolbar;
import io.ticketing.app.ui.kit.View;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.geometry.Orientation;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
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
    private static final long DRAW_EVERY_NANOS = 100_000_000L;
    private static final long DRAW_MANY_EVERY_NANOS = 500_000_000L;
    private static final int MANY = 1_500;

    private final Texts texts = Texts.forPackageOf(TimelineView.class);
    private final TimelineFormatter formatter;
    private final NameLookup lookup;
    private final ScrollBar lanes = new ScrollBar();
    private final TimelineViewModel model;
    private final TimelineRenderer renderer;
    private final DrawingPane canvas;
    private final TextField subject = new TextField();
    private final ToggleButton ownerToggle = new ToggleButton(texts.text("owner.toggle"));
    private final Label problem = Labels.of("", "problem");
    private final Label leftOut = Labels.paragraph("", "warning-text", "left-out");
    private final Label length = Labels.uncut("");
    private final Label exact = new Label();
    private final EmptyView empty;
    private final LongSupplier pace;
    private final Runnable connect;
    private final Runnable findKeys;
    private long drawnNanos;
    private boolean isDrawDue = true;
    private double draggedFromX;

    /**
     * Creates the view.
     *
     * @param pace the real clock, which limits the redraw rate when there are many bars
     * @param connect runs when the user presses the placeholder's button while no server is chosen
     * @param findKeys runs when the user presses that button while a server is chosen, and leads to keys worth
     *     inspecting
     */
    public TimelineView(
            TimelineViewModel model, NameLookup lookup, LongSupplier pace, Runnable connect, Runnable findKeys) {
        this.model = model;
        this.lookup = lookup;
        this.formatter = new TimelineFormatter(texts, lookup);
        this.renderer = new TimelineRenderer(model, formatter);
        this.canvas = new DrawingPane(renderer::draw);
        this.pace = pace;
        this.connect = connect;
        this.findKeys = findKeys;
        this.empty = new EmptyView(MaterialDesignC.CHART_TIMELINE, texts, "empty.none");
        getStyleClass().add("timeline-view");
        setTop(new VBox(bar(), leftOut));
        setCenter(new StackPane(canvas, empty));
        setBottom(exactBar());
        setRight(lanesBar());
        handleInput();
        explain(false);
        sceneProperty().addListener((_, _, scene) -> {
            if (scene != null && model.subject().isEmpty()) {
                model.worstKey().ifPresent(this::show);
            }
        });
        Retranslation.onLanguageChange(this, () -> {
            exact.setText("");
            isDrawDue = true;
            drawnNanos = 0;
        });
    }

    private Toolbar bar() {
        Label title = Labels.uncut(texts.text("title"), "strip-title");
        subject.setId("timeline-subject");
        subject.setPromptText(texts.text("prompt"));
        subject.setAccessibleText(texts.text("prompt"));
        subject.setPrefColumnCount(20);

        subject.setOnAction(_ -> showTyped());
        ownerToggle.setId("timeline-owner");
        Toolbar bar = new Toolbar(title, subject, ownerToggle, problem, singleWaits(), follow());
        bar.getChildren()
                .addAll(
                        button("zoom-in", MaterialDesignM.MAGNIFY_PLUS_OUTLINE, () -> zoom(1 / ZOOM, 0.5)),
                        button("zoom-out", MaterialDesignM.MAGNIFY_MINUS_OUTLINE, () -> zoom(ZOOM, 0.5)),
                        button("copy", MaterialDesignC.CONTENT_COPY, this::copy),
                        length);
        ownerToggle.setMinWidth(Region.USE_PREF_SIZE);
        return bar;
    }

    private ToggleButton singleWaits() {
        ToggleButton waits = new ToggleButton(texts.text("waits"));
        waits.setId("timeline-waits");
        waits.selectedProperty().bindBidirectional(model.singleWaitsProperty());
        waits.setOnAction(_ -> isDrawDue = true);
        return waits;
    }

    private ScrollBar lanesBar() {
        lanes.setId("timeline-lanes");
        lanes.setOrientation(Orientation.VERTICAL);
        lanes.setMax(0);
        lanes.visibleProperty().bind(lanes.maxProperty().greaterThan(0));
        lanes.managedProperty().bind(lanes.visibleProperty());
        lanes.valueProperty().addListener((_, _, value) -> {
            renderer.scrollTo((int) Math.round(value.doubleValue()));
            canvas.draw();
        });
        return lanes;
    }

    private void scroll(int byLanes) {
        int hidden = renderer.lanesOutOfSight();
        lanes.setMax(hidden);
        lanes.setVisibleAmount(hidden * renderer.lanesInSight() / (double) (hidden + renderer.lanesInSight()));
        lanes.setBlockIncrement(renderer.lanesInSight());
        lanes.setValue(Math.clamp(lanes.getValue() + byLanes, 0, hidden));
    }

    private String reading(double x, double y) {
        return renderer.gapAt(x).map(formatter::gapExplained).orElseGet(() -> readingOfObserved(x, y));
    }

    private String readingOfObserved(double x, double y) {
        return renderer.isDepthAt(x, y)
                ? formatter.depthAt(model.span().at(renderer.shareAt(x)), model)
                : renderer.at(x, y).map(span -> formatter.exact(span, model)).orElse(texts.text("hint"));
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

    private Node exactBar() {
        exact.setId("timeline-exact");
        exact.setMinWidth(0);
        HBox bar = new HBox(exact);
        bar.getStyleClass().add("toolbar");
        return bar;
    }

    private void showTyped() {
        problem.setText(model.showTyped(subject.getText(), ownerToggle.isSelected())
                .map(wrong -> texts.text("problem." + wrong))
                .orElse(""));
        isDrawDue = true;
    }

    /** Shows the timeline of the given key or client. */
    public void show(Subject next) {
        model.show(next);
        boolean isOwner = next instanceof Subject.OfOwner;
        ownerToggle.setSelected(isOwner);
        subject.setText(next instanceof Subject.OfKey ofKey ? KeyText.forField(ofKey.key()) : SubjectNames.name(next));
        problem.setText("");
        isDrawDue = true;
    }

    public void clear() {
        model.clear();
        subject.clear();
        isDrawDue = true;
    }

    private void zoom(double factor, double share) {
        model.zoom(factor, share);
        isDrawDue = true;
    }

    private void handleInput() {
        canvas.setId("timeline-canvas");
        canvas.getStyleClass().add("timeline-canvas");
        canvas.setMinSize(100, 80);
        canvas.addEventHandler(ScrollEvent.SCROLL, event -> {
            if (event.getDeltaY() != 0) {
                zoom(event.getDeltaY() > 0 ? 1 / ZOOM : ZOOM, renderer.shareAt(event.getX()));
            }
        });
        canvas.addEventHandler(MouseEvent.MOUSE_PRESSED, event -> {
            canvas.requestFocus();
            draggedFromX = event.getX();
        });
        canvas.addEventHandler(MouseEvent.MOUSE_DRAGGED, event -> {
            move(renderer.shareAt(draggedFromX) - renderer.shareAt(event.getX()));
            draggedFromX = event.getX();
        });
        canvas.addEventHandler(MouseEvent.MOUSE_MOVED, event -> exact.setText(reading(event.getX(), event.getY())));
        canvas.addEventHandler(KeyEvent.KEY_PRESSED, this::keyPressed);
        canvas.setOnMouseExited(_ -> exact.setText(texts.text("hint")));
        canvas.setFocusTraversable(true);
        canvas.setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        canvas.setAccessibleText(texts.text("title"));
        canvas.setAccessibleHelp(texts.text("hint"));
    }

    private void move(double share) {
        model.move(share);
        isDrawDue = true;
    }

    private void keyPressed(KeyEvent event) {
        KeyCode code = event.getCode();
        switch (code) {
            case PLUS, ADD, EQUALS -> zoom(1 / ZOOM, 0.5);
            case MINUS, SUBTRACT -> zoom(ZOOM, 0.5);
            case LEFT -> move(-0.1);
            case RIGHT -> move(0.1);
            case UP -> scroll(-1);
            case DOWN -> scroll(1);
            case PAGE_UP -> scroll(-renderer.lanesInSight());
            case PAGE_DOWN -> scroll(renderer.lanesInSight());
            case SPACE ->
                model.followingProperty().set(!model.followingProperty().get());
            default -> {
                return;
            }
        }
        event.consume();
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
                new Exportable.Chart("timeline-chart", () -> TimelinePicture.of(model, formatter)),
                new Exportable.Table("timeline", () -> new BarColumns(model.nowNanos(), model.wallAt(), lookup)
                        .sheet(RowSource.of(model.bars()))));
    }

    @Override
    public void accept(Frame frame) {
        explain(frame.state().target().isPresent());
    }

    private void explain(boolean isConnected) {
        String why = isConnected ? "subject" : "none";
        empty.showMessage("empty." + why);
        empty.setButton(texts.text("empty." + why + ".button"), isConnected ? findKeys : connect);
        empty.setVisible(model.subject().isEmpty());
        canvas.setVisible(model.subject().isPresent());
    }

    /** Advances the timeline. It is redrawn less often when there are many bars. */
    @Override
    public void tick(long nowNanos) {
        isDrawDue |= model.tick(nowNanos);
        long every = model.lanes().bars().size() > MANY ? DRAW_MANY_EVERY_NANOS : DRAW_EVERY_NANOS;
        long paceNanos = pace.getAsLong();
        if (!isDrawDue || (paceNanos - drawnNanos < every && drawnNanos != 0)) {
            return;
        }
        isDrawDue = false;
        drawnNanos = paceNanos;
        empty.setVisible(model.subject().isEmpty());
        canvas.setVisible(model.subject().isPresent());
        canvas.draw();
        scroll(0);
        length.setText(formatter.length(model.span()));
        leftOut.setText(formatter.leftOut(model.line(), model.lanes(), model.span()));
        if (exact.getText().isEmpty()) {
            exact.setText(texts.text("hint"));
        }
    }
}
