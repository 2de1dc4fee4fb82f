package io.ticketing.app.console.shell.tour;

import io.ticketing.app.console.kit.Dialogs;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Languages;
import io.ticketing.app.console.kit.keyboard.Shortcut;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.concurrent.Callable;
import javafx.beans.binding.Bindings;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Bounds;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/**
 * The guided tour. It shows a strip with an explanation and the buttons Back, Next and End tour, and a frame around the
 * part of the window that is being explained. The window stays usable during the tour, and the strip takes no space
 * otherwise. Use it only on the JavaFX thread.
 */
public final class TourPane extends HBox {
    private static final int NOWHERE = -1;
    private static final double TEXT_WIDTH = 900;

    private final Texts texts = Texts.forPackageOf(TourPane.class);
    private final List<TourStep> steps;
    private final IntegerProperty at = new SimpleIntegerProperty(NOWHERE);
    private final Region frame = new Region();
    private final Button back = button("back", -1);
    private final Button next = button("next", 1);
    private final Button leave = button("leave", 0);

    /** Creates a tour with the given stops, without starting it. */
    public TourPane(List<TourStep> steps) {
        super(12);
        this.steps = List.copyOf(steps);
        getStyleClass().add("tour");
        setId("tour");
        setAlignment(Pos.CENTER_LEFT);
        frame.getStyleClass().add("tour-frame");
        frame.setManaged(false);
        frame.setMouseTransparent(true);
        frame.setVisible(false);
        getChildren().addAll(textPane(), back, next, leave);
        next.getStyleClass().add("accent");
        back.disableProperty().bind(at.lessThanOrEqualTo(0));
        next.textProperty().bind(text(() -> texts.text(at.get() == this.steps.size() - 1 ? "finish" : "next")));
        visibleProperty().bind(at.isNotEqualTo(NOWHERE));
        managedProperty().bind(visibleProperty());
        addEventHandler(KeyEvent.KEY_PRESSED, this::keyPressed);
    }

    private VBox textPane() {
        Label title = Labels.title("");
        title.setId("tour-title");
        title.textProperty().bind(text(this::title));
        Label explanation = new Label();
        explanation.setId("tour-text");
        explanation.textProperty().bind(text(this::explanation));
        Dialogs.wrap(explanation, TEXT_WIDTH);
        // This lets a screen reader announce the new step without the user navigating to it.
        explanation.setAccessibleRole(AccessibleRole.TEXT);
        VBox words = new VBox(4, title, explanation);
        HBox.setHgrow(words, Priority.ALWAYS);
        return words;
    }

    private ObservableValue<String> text(Callable<String> words) {
        return Bindings.createStringBinding(words, at, Languages.currentLocale());
    }

    private String title() {
        return isOn()
                ? texts.text(
                        "title",
                        Formats.count(at.get() + 1L),
                        Formats.count(steps.size()),
                        texts.text("step." + step().id() + ".title"))
                : "";
    }

    private String explanation() {
        return isOn()
                ? texts.text(
                        "step." + step().id() + ".text",
                        Shortcut.FIND.text(),
                        Shortcut.PALETTE.text(),
                        Shortcut.HELP.text(),
                        Shortcut.CONFIRM.text())
                : "";
    }

    private Button button(String name, int by) {
        Button button = new Button(texts.text(name));
        button.setId("tour-" + name);
        button.setMinWidth(USE_PREF_SIZE);
        button.setOnAction(_ -> {
            if (by == 0) {
                leave();
            } else {
                go(at.get() + by);
            }
        });
        return button;
    }

    private void keyPressed(KeyEvent event) {
        if (event.getCode() == KeyCode.ESCAPE) {
            leave();
            event.consume();
        }
    }

    /** Starts the tour at the first step. */
    public void begin() {
        go(0);
        next.requestFocus();
    }

    private void go(int step) {
        if (step >= steps.size()) {
            leave();
        } else if (step >= 0) {
            at.set(step);
            step().arrive().run();
        }
    }

    private void leave() {
        at.set(NOWHERE);
        frame.setVisible(false);
    }

    private boolean isOn() {
        return at.get() != NOWHERE;
    }

    private TourStep step() {
        return steps.get(at.get());
    }

    /** Returns the highlight frame, which the caller must add on top of the window's content. */
    public Region frame() {
        return frame;
    }

    /**
     * Keeps the highlight frame around the node that the current step explains, and hides the frame while that node is
     * not shown.
     */
    public void tick() {
        boolean shown =
                isOn() && step().part().getScene() != null && step().part().isVisible();
        frame.setVisible(shown);
        if (shown) {
            Bounds there = step().part().localToScene(step().part().getLayoutBounds());
            Bounds here = frame.getParent().sceneToLocal(there);
            frame.resizeRelocate(here.getMinX(), here.getMinY(), here.getWidth(), here.getHeight());
        }
    }
}
