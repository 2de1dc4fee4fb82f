package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.Segments;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.kit.keyboard.Shortcut;
import io.ticketing.app.console.views.learn.classroom.ClassroomView;
import io.ticketing.app.console.views.learn.puzzles.PuzzlePane;
import io.ticketing.app.learn.classroom.ClassroomServer;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.event.EventHandler;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.Toggle;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;

/**
 * The Learn view. It shows one mode at a time, and creates each mode's pane when it is first chosen. Use it only on the
 * JavaFX thread.
 */
public final class LearnView extends BorderPane implements View {
    private final Texts texts = Texts.forPackageOf(LearnView.class);
    private final ObjectProperty<Mode> mode = new SimpleObjectProperty<>(Mode.LESSONS);
    private final Map<Mode, Node> parts = new EnumMap<>(Mode.class);
    private final LiveDemonstration live;
    private final HBox modeControls = Panes.row(8);
    private final Executor worker;
    private final Executor fx;
    private final LongSupplier nanoTime;
    private final BooleanSupplier isMotionReduced;

    enum Mode {
        LESSONS,
        PUZZLES,
        SPECIFICATION,
        CLASS
    }

    /**
     * Creates the view, which starts with the first lesson.
     *
     * @param worker reads and writes files
     * @param fx runs tasks on the JavaFX thread
     * @param nanoTime the real clock, which keeps running while a recording is paused
     * @param isMotionReduced returns whether animations are turned off
     */
    public LearnView(
            LiveServer server, Executor worker, Executor fx, LongSupplier nanoTime, BooleanSupplier isMotionReduced) {
        this.live = new LiveDemonstration(server);
        this.worker = worker;
        this.fx = fx;
        this.nanoTime = nanoTime;
        this.isMotionReduced = isMotionReduced;
        getStyleClass().add("learn-view");
        setMinSize(0, 0);
        setTop(new Toolbar(
                Labels.uncut(texts.text("title"), "view-title"),
                Segments.of("learn", one -> texts.text("mode." + one), mode),
                Panes.spacer(),
                modeControls));
        mode.addListener((_, _, _) -> showMode());
        // Listen on the scene, because the navigation bar keeps the focus when it opens this view.
        EventHandler<KeyEvent> keys = this::press;
        sceneProperty().addListener((_, before, now) -> {
            if (before != null) {
                before.removeEventFilter(KeyEvent.KEY_PRESSED, keys);
            }
            if (now != null) {
                now.addEventFilter(KeyEvent.KEY_PRESSED, keys);
                showMode();
            }
        });
        Retranslation.onLanguageChange(this, () -> {
            parts.values().forEach(Retranslation::translateTree);
            if (parts.get(Mode.SPECIFICATION) instanceof SpecificationPane rules) {
                rules.toolbarParts().forEach(Retranslation::translateTree);
            }
        });
    }

    private void showMode() {
        setCenter(parts.computeIfAbsent(mode.get(), this::createPart));
        modeControls
                .getChildren()
                .setAll(getCenter() instanceof SpecificationPane rules ? rules.toolbarParts() : List.of());
    }

    private Node createPart(Mode part) {
        return switch (part) {
            case LESSONS -> new ScenarioPane(new ScenarioCatalog(ScenarioFiles.lessons(), worker, fx), isMotionReduced);
            case PUZZLES -> new PuzzlePane(fx, isMotionReduced);
            case CLASS -> new ClassroomView(fx, nanoTime, ClassroomServer::networkHosts);
            case SPECIFICATION -> new SpecificationPane(new SpecificationViewModel(live, isMotionReduced), worker, fx);
        };
    }

    /**
     * Steps through the lesson or scenario on Space, Page Down and Page Up. A presenter's remote control sends the page
     * keys.
     */
    private void press(KeyEvent event) {
        KeyCode code = event.getCode();
        boolean steps = code == KeyCode.SPACE || code == KeyCode.PAGE_DOWN || code == KeyCode.PAGE_UP;
        if (!steps || !Shortcut.isPlain(event) || keepsKeys(getScene().getFocusOwner())) {
            return;
        }
        boolean isForward = code != KeyCode.PAGE_UP && !event.isShiftDown();
        if (getCenter() instanceof StoryPane story) {
            story.move(isForward);
            event.consume();
        } else if (getCenter() instanceof SpecificationPane rules) {
            rules.move(isForward);
            event.consume();
        }
    }

    /**
     * Returns whether the focused node needs key presses itself. That is true of a text field, a button outside this
     * view, and any control reached with Tab, unless the control is an already selected toggle of a group.
     */
    private boolean keepsKeys(@Nullable Node focused) {
        if (focused == null
                || (focused instanceof Toggle toggle && toggle.isSelected() && toggle.getToggleGroup() != null)) {
            return false;
        }
        boolean isInside =
                Stream.iterate(focused, Objects::nonNull, Node::getParent).anyMatch(this::equals);
        return focused instanceof TextInputControl
                || focused.isFocusVisible()
                || (focused instanceof Button && !isInside);
    }

    @Override
    public void showPart(String id) {
        mode.set(Mode.SPECIFICATION);
        if (getCenter() instanceof SpecificationPane rules) {
            rules.showRules();
        }
    }

    @Override
    public void accept(Frame frame) {
        live.accept(frame);
    }

    @Override
    public void tick(long nowNanos) {
        if (parts.get(mode.get()) instanceof View part) {
            part.tick(nanoTime.getAsLong());
        }
    }
}
