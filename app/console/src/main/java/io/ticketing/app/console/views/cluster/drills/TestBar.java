package io.ticketing.app.console.views.cluster.drills;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.FileDialog;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.WrappingRow;
import io.ticketing.app.operations.platform.words.Texts;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.VBox;

/** The buttons that save the test, repeat a saved one and begin another, and the form of a drill under load. */
public final class TestBar extends VBox {
    private final Texts texts = Texts.forPackageOf(TestBar.class);
    private final TestViewModel test;
    private final DrillViewModel drills;
    private final Button savePage;
    private final Button savePlan;
    private final Button anew;
    private final Button stop;
    private final MenuButton play = new MenuButton(texts.text("play"));
    private final ToggleButton showForm = new ToggleButton(texts.text("form"));
    private final DrillFormPane form;

    public TestBar(TestViewModel test, DrillViewModel drills) {
        this.test = test;
        this.drills = drills;
        this.form = new DrillFormPane(drills, texts);
        this.savePage = Buttons.of("test-save", texts.text("test.save"), test::savePage);
        this.savePlan = Buttons.of("plan-save", texts.text("plan.save"), test::savePlan);
        this.anew = Buttons.deliberate(Buttons.of("test-anew", texts.text("test.anew"), test::beginAnew));
        this.stop = Buttons.of("play-stop", texts.text("play.stop"), test::stopPlaying);
        savePage.getStyleClass().add("accent");
        play.setId("plan-play");
        play.setMinWidth(USE_PREF_SIZE);
        offer(List.of());
        play.setOnShowing(_ -> test.findPlans(this::offer));
        showForm.setId("drill-form");
        showForm.setMinWidth(USE_PREF_SIZE);
        WrappingRow buttons = new WrappingRow("test-bar");
        buttons.getChildren().addAll(play, savePage, savePlan, anew, showForm, stop);
        buttons.getChildren().forEach(button -> button.managedProperty().bind(button.visibleProperty()));
        getChildren().addAll(Panes.column("test-buttons", 0, buttons), form);
        managedProperty().bind(visibleProperty());
    }

    /** The saved plans come below the item that is always there, so that it does not move when they are found. */
    private void offer(List<Path> plans) {
        if (play.getItems().isEmpty()) {
            MenuItem other = new MenuItem(texts.text("play.file"));
            other.setOnAction(_ -> new FileDialog(getScene().getWindow())
                    .titled(texts.text("play"))
                    .askToOpen()
                    .ifPresent(test::play));
            play.getItems().add(other);
        }
        play.getItems().remove(1, play.getItems().size());
        for (Path plan : plans) {
            MenuItem item = new MenuItem(String.valueOf(plan.getFileName()));
            item.setId("plan-play-" + play.getItems().size());
            item.setMnemonicParsing(false);
            item.setOnAction(_ -> test.play(plan));
            play.getItems().add(item);
        }
    }

    public void refresh() {
        boolean isEmpty = test.record().isEmpty();
        savePage.setDisable(isEmpty || test.isSaving());
        savePlan.setDisable(isEmpty);
        anew.setDisable(isEmpty || test.isPlaying());
        play.setDisable(test.isPlaying() || drills.running().isPresent());
        stop.setVisible(test.isPlaying());
        Stream.of(savePage, savePlan, anew).forEach(button -> button.setVisible(drills.isCluster() || !isEmpty));
        showForm.setVisible(drills.isCluster());
        showForm.setDisable(test.isPlaying());
        form.setVisible(showForm.isSelected() && drills.isCluster() && !test.isPlaying());
        form.refresh();
    }
}
