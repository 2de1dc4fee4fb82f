package io.ticketing.app.console.views.events;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.FieldValidator;
import io.ticketing.app.console.kit.FilterKeys;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.LabelConverter;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.views.events.EventFilterForm.Field;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/** The search fields of the event filter. They wrap onto more lines if they do not fit on one. */
final class SearchPane extends Toolbar {
    private final Texts texts = Texts.forPackageOf(SearchPane.class);
    private final EventFilterForm form;
    private final FieldValidator validator = new FieldValidator();

    SearchPane(EventsViewModel events) {
        this.form = events.form();

        getStyleClass().add("event-fields");
        // Only the table of raw events shows the rules of the specification, such as A4.
        Node rule = choice("row", form.rowProperty(), List.of(MatrixRow.values()), MatrixRow::name);
        rule.visibleProperty().bind(events.rawProperty().or(form.rowProperty().isNotNull()));
        rule.managedProperty().bind(rule.visibleProperty());
        getChildren()
                .addAll(
                        field(Field.KEY, 130),
                        choice("outcome", form.outcomeProperty(), EventChoice.all(), EventChoice::label),
                        field(Field.OWNER, 120),
                        field(Field.TOKEN, 80),
                        field(Field.NODE, 80),
                        Panes.row(8, field(Field.FROM, 130), field(Field.UNTIL, 130)),
                        rule,
                        clear());
    }

    private Node field(Field field, double width) {
        TextField typed = new TextField();
        String name = "search." + field;
        typed.setId("event-" + field.name().toLowerCase(Locale.ROOT));
        typed.textProperty().bindBidirectional(form.typed(field));
        Ems.prefWidth(typed, width);
        FilterKeys.leadIntoList(typed);
        validator.check(typed, () -> form.problemOf(field).map(problem -> texts.text("problem." + problem)));
        if (field == Field.TOKEN || field == Field.OWNER) {
            Inputs.fitToNumber(typed);
        }
        if (field == Field.FROM || field == Field.UNTIL) {
            typed.setPromptText(texts.text("search.time"));
        }
        return labelled(name, typed);
    }

    private Node labelled(String name, Region control) {
        return Panes.row(4, Labels.forControl(texts.text(name), control, "muted"), control);
    }

    private <E> Node choice(
            String name, ObjectProperty<@Nullable E> chosen, List<E> values, Function<E, String> words) {
        ComboBox<@Nullable E> box = new ComboBox<>();
        List<@Nullable E> all = new ArrayList<>(values);
        all.addFirst(null);
        box.setId("event-" + name + "-choice");
        box.getItems().setAll(all);
        box.setConverter(new LabelConverter<>(words, () -> texts.text("search.any")));
        box.setPromptText(texts.text("search.any"));
        box.valueProperty().bindBidirectional(chosen);
        return labelled("search." + name, box);
    }

    private Button clear() {
        Button clear = Buttons.of("event-search-clear", texts.text("search.clear"), form::clear);
        clear.disableProperty().bind(Bindings.createBooleanBinding(form::isEmpty, form.filterProperty()));
        return clear;
    }
}
