package io.ticketing.app.console.views.overview.incident;

import io.ticketing.app.console.fx.Browser;
import io.ticketing.app.console.fx.FxBridge;
import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.ThemeColours;
import io.ticketing.app.console.status.Notifier;
import io.ticketing.app.console.views.overview.OverviewViewModel;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.words.Texts;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/**
 * A button that saves an incident report (an HTML page and a recording) in the background, and a link that opens the
 * saved page. Use it only on the JavaFX thread.
 */
public final class SaveIncidentPane extends HBox {
    private final Texts texts = Texts.forPackageOf(SaveIncidentPane.class);
    private final ThemeColours colours = new ThemeColours();
    private final Hyperlink open = new Hyperlink(texts.text("open"));
    private final Button button =
            Buttons.of("incident-save", texts.text("save"), MaterialDesignF.FILE_DOCUMENT_OUTLINE, this::save);

    /** The endpoints of the server whose page the link opens. */
    private final ObjectProperty<Optional<Target>> savedServer = new SimpleObjectProperty<>(Optional.empty());

    private final OverviewViewModel model;
    private final Supplier<List<EventLine>> events;
    private final IncidentFiles files;
    private final Notifier notifier;

    /**
     * Creates the button, which saves what the overview's model currently holds.
     *
     * @param events supplies a copy of all events in memory
     * @param notifier shows the user where the page was saved, or why saving failed
     */
    public SaveIncidentPane(
            OverviewViewModel model, Supplier<List<EventLine>> events, IncidentFiles files, Notifier notifier) {
        super(8);
        this.model = model;
        this.events = events;
        this.files = files;
        this.notifier = notifier;
        setAlignment(Pos.CENTER_LEFT);
        open.setId("incident-open");
        open.setMinWidth(USE_PREF_SIZE);
        open.visibleProperty()
                .bind(Bindings.createBooleanBinding(
                        () -> savedServer
                                .get()
                                .flatMap(saved -> model.target().getValue().filter(saved::isSameServerAs))
                                .isPresent(),
                        savedServer,
                        model.target()));
        open.managedProperty().bind(open.visibleProperty());
        getChildren().addAll(colours.node(), open, button);
    }

    private void save() {
        model.update();
        if (model.situation().state().target().isEmpty()) {
            notifier.warn(texts.text("unconnected"));
            return;
        }
        Incident incident = new Incident(model.situation().exported(), events.get(), colours.asText());
        savedServer.set(Optional.empty());
        showSaving(true);
        Thread.ofVirtual().name("console-incident").start(() -> write(incident));
    }

    private void write(Incident incident) {
        try {
            IncidentFiles.Saved saved = files.save(incident);
            FxBridge.later(() -> show(saved, incident.server()));
        } catch (IOException failed) {
            FxBridge.later(() -> notifier.warn(texts.text("failed", files.folder(), AppProblem.ofWriting(failed))));
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        } finally {
            FxBridge.later(() -> showSaving(false));
        }
    }

    private void showSaving(boolean isSaving) {
        button.setDisable(isSaving);
        button.setText(texts.text(isSaving ? "saving" : "save"));
    }

    private void show(IncidentFiles.Saved saved, Target server) {
        savedServer.set(Optional.of(server));
        open.setTooltip(new Tooltip(saved.page().toString()));
        open.setOnAction(_ -> Browser.open(saved.page().toUri()));
        notifier.show(
                saved.recording() instanceof IncidentRecording.Missing ? Severity.WARNING : Severity.NOTICE,
                texts.text(
                        "saved",
                        saved.page(),
                        String.join(" ", saved.recording().sentences())));
    }
}
