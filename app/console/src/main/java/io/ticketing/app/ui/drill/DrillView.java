package io.ticketing.app.ui.drill;

import io.ticketing.app.export.Exportable;
import io.ticketing.app.export.Instants;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.ui.kit.EmptyView;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.ui.kit.View;
import io.ticketing.app.words.Texts;
import java.io.File;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/** What do clients see when the leader goes? A drill's order, how it goes, and what it came to. */
public final class DrillView extends BorderPane implements View {
    /** What stands for drills. */
    public static final Ikon ICON = MaterialDesignP.PULSE;

    private final Texts texts = Texts.beside(DrillView.class);
    private final DrillViewModel model;
    private final CoursePane course;
    private final ResultPage result = new ResultPage(texts, this::save);
    private final VBox content;
    private final EmptyView nothing;

    /** Of this model. */
    public DrillView(DrillViewModel model) {
        this.model = model;
        this.course = new CoursePane(texts, model::sign);
        this.content = new VBox(course, result);
        this.nothing = new EmptyView(ICON, texts, "empty");
        VBox.setVgrow(result, Priority.ALWAYS);
        getStyleClass().add("drill-view");
        HBox bar = Panes.bar(Labels.title(texts.text("title")));
        setTop(new VBox(bar, new DrillFormPane(model, texts)));
        setCenter(new StackPane(nothing, content));
        model.shownProperty().addListener(_ -> show());
        Retranslation.whenDone(this, this::show);
        show();
    }

    private void show() {
        DrillShown shown = model.shown();
        nothing.setVisible(shown.stage() == DrillShown.Stage.IDLE);
        content.setVisible(!nothing.isVisible());
        course.show(shown);
        result.show(shown.result(), shown.note());
    }

    @Override
    public List<Exportable> exports(Supplier<Instants> now) {
        return List.of(new Exportable.Chart(
                "drill-strip", () -> course.drawing(now.get().nowWallMillis())));
    }

    @Override
    public void accept(Frame frame) {
        model.accept(frame);
    }

    private void save() {
        FileChooser chooser = new FileChooser();
        chooser.setTitle(texts.text("save"));
        chooser.setInitialFileName("drill.html");
        chooser.getExtensionFilters()
                .setAll(
                        new FileChooser.ExtensionFilter(texts.text("save.page"), "*.html"),
                        new FileChooser.ExtensionFilter(texts.text("save.json"), "*.json"));
        File chosen = chooser.showSaveDialog(getScene().getWindow());
        if (chosen != null) {
            model.save(chosen.toPath(), Instant.now());
        }
    }
}
