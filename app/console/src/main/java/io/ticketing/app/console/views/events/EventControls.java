package io.ticketing.app.console.views.events;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.operations.platform.words.Texts;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/** Creates the toolbar controls that the event tables share. Use this class only on the JavaFX thread. */
final class EventControls {
    private final Texts texts = Texts.forPackageOf(EventControls.class);
    private final EventsViewModel model;

    EventControls(EventsViewModel model) {
        this.model = model;
    }

    Label viewTitle() {
        return Labels.of(texts.text("title"), "view-title");
    }

    Label sectionTitle() {
        return Labels.title(texts.text("title"));
    }

    /**
     * Creates a filter field. It is bound in both directions, because several tables share one filter and a one-way
     * binding would make only the newest field work.
     */
    TextField textFilter() {
        TextField filter = Inputs.filter("event-filter", texts.text("prompt"));
        filter.textProperty().bindBidirectional(model.filterProperty());
        Ems.prefWidth(filter, 236);
        return filter;
    }

    ToggleButton rawToggle() {
        ToggleButton toggle = new ToggleButton(texts.text("raw"));
        toggle.setId("events-raw");
        toggle.setTooltip(new Tooltip(texts.text("raw.hint")));
        toggle.selectedProperty().bindBidirectional(model.rawProperty());
        return toggle;
    }

    /** Creates the toggle that shows the search fields. It counts the fields in use, so that none filters unnoticed. */
    ToggleButton fieldsToggle(Node fields) {
        ToggleButton toggle = new ToggleButton("", Icons.of(MaterialDesignF.FILTER_VARIANT));
        toggle.setId("events-fields");
        EventFilterForm form = model.form();
        Retranslation.bind(
                toggle.textProperty(),
                () -> form.fieldsInUse() == 0 ? texts.text("fields") : texts.text("fields.used", form.fieldsInUse()),
                form.filterProperty());
        fields.visibleProperty().bind(toggle.selectedProperty());
        fields.managedProperty().bind(fields.visibleProperty());
        return toggle;
    }

    /** Creates the button that shows, where there are no search fields, that they are in use. A click clears them. */
    Button fieldsChip() {
        EventFilterForm form = model.form();
        Button chip = Buttons.of("event-row", "", MaterialDesignC.CLOSE, form::clearFields);
        chip.visibleProperty().bind(form.filterProperty().map(_ -> form.fieldsInUse() > 0));
        chip.managedProperty().bind(chip.visibleProperty());
        Retranslation.bind(
                chip.textProperty(),
                () -> form.fieldsInUse() == 1 && form.rowProperty().get() != null
                        ? texts.text("only", form.rowProperty().get())
                        : texts.text("fields.used", form.fieldsInUse()),
                form.filterProperty());
        return chip;
    }

    Button copyButton(Runnable copy) {
        return Buttons.icon("events-copy", texts.text("copy"), MaterialDesignC.CONTENT_COPY, copy);
    }
}
