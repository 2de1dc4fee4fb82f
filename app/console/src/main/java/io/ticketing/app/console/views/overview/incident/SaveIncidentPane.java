package io.ticketing.app.console.views.overview.incident;

import io.ticketing.app.console.fx.Browser;
import io.ticketing.app.console.fx.FxBridge;
import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.ThemeColours;
import io.ticketing.app.console.status.Notifier;
import io.ticketing.app.console.views.overview.IncidentChoice;
import io.ticketing.app.console.views.overview.OverviewSnapshot;
import io.ticketing.app.console.views.overview.OverviewViewModel;
import io.ticketing.app.console.views.overview.ReportTopic;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import java.io.IOException;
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
 * A button that names the chosen incident and saves it (an HTML page and a recording) in the background, and a link that
 * opens the saved page. Use it only on the JavaFX thread.
 */
public final class SaveIncidentPane extends HBox {
    private static final int MAX_SUBJECT_LENGTH = 20;

    private final Texts texts = Texts.forPackageOf(SaveIncidentPane.class);
    private final ThemeColours colours = new ThemeColours();
    private final Hyperlink open = new Hyperlink(texts.text("open"));
    private final Button button =
            Buttons.of("incident-save", texts.text("save"), MaterialDesignF.FILE_DOCUMENT_OUTLINE, this::saveChosen);

    /** The endpoints of the server whose page the link opens. */
    private final ObjectProperty<Optional<Target>> savedServer = new SimpleObjectProperty<>(Optional.empty());

    private final OverviewViewModel model;
    private final IncidentChoice choice;
    private final Supplier<Optional<ConsoleState>> live;
    private final IncidentFiles files;
    private final Notifier notifier;
    private boolean isSaving;

    /**
     * Creates the button, which also saves what cards and rows ask {@code choice} for.
     *
     * @param live supplies the present state of the server, or nothing for a recording from a file
     * @param notifier shows the user where the page was saved, or why saving failed
     */
    public SaveIncidentPane(
            OverviewViewModel model,
            IncidentChoice choice,
            Supplier<Optional<ConsoleState>> live,
            IncidentFiles files,
            Notifier notifier) {
        super(8);
        this.model = model;
        this.choice = choice;
        this.live = live;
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
        choice.listen(this::showTopic, this::save);
    }

    private void showTopic() {
        button.setText(isSaving ? texts.text("saving") : label(choice.topic(), model.situation()));
    }

    private String label(ReportTopic topic, OverviewSnapshot snapshot) {
        return switch (topic) {
            case ReportTopic.OfIncident(IncidentList.Row row) ->
                texts.text(
                        "save.incident",
                        shortened(snapshot.rows().subject(row.incident())),
                        snapshot.rows().began(row.incident()));
            case ReportTopic.OfFinding(Finding finding, var _) ->
                texts.text("save.finding", snapshot.formatter().title(finding));
            case ReportTopic.LastHour _ -> texts.text("save");
        };
    }

    private static String shortened(String subject) {
        return subject.codePointCount(0, subject.length()) <= MAX_SUBJECT_LENGTH
                ? subject
                : subject.substring(0, subject.offsetByCodePoints(0, MAX_SUBJECT_LENGTH - 1))
                        .concat("…");
    }

    private void saveChosen() {
        model.update();
        save(choice.topic());
    }

    private void save(ReportTopic topic) {
        OverviewSnapshot snapshot = model.situation().exported();
        if (isSaving) {
            notifier.warn(texts.text("busy"));
            return;
        }
        if (snapshot.state().target().isEmpty()) {
            notifier.warn(texts.text("unconnected"));
            return;
        }
        Incident incident = new Incident(
                topic, snapshot, live.get().orElse(snapshot.state()).journal(), colours.asText());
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

    private void showSaving(boolean next) {
        isSaving = next;
        button.setDisable(isSaving);
        showTopic();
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
