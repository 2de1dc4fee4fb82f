package io.ticketing.app.console.kit;

import java.util.Locale;
import java.util.function.Function;
import javafx.beans.property.ObjectProperty;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/** A row of toggle buttons for the values of an enum. Exactly one button is always selected. */
public final class EnumToggleBar<E extends Enum<E>> extends HBox {
    private final ToggleGroup group = new ToggleGroup();

    /**
     * Creates a button for each value of the enum.
     *
     * @param id the prefix of the buttons' ids, which have the form {@code id-name}
     * @param chosen the selected value, which is kept in sync with the buttons in both directions
     */
    public EnumToggleBar(String id, Function<E, String> words, ObjectProperty<E> chosen) {
        getStyleClass().add("segments");
        setMinWidth(Region.USE_PREF_SIZE);
        for (E value : chosen.get().getDeclaringClass().getEnumConstants()) {
            getChildren().add(button(id, value, words, chosen));
        }
        for (int index = 0, last = getChildren().size() - 1; index <= last; index++) {
            // These classes of the base theme join the buttons into one control.
            String pill = index == 0 ? "left-pill" : index == last ? "right-pill" : "center-pill";
            getChildren().get(index).getStyleClass().add(pill);
        }
        select(chosen.get());
        chosen.addListener((_, _, next) -> select(next));
        group.selectedToggleProperty().addListener((_, before, now) -> {
            if (now == null) {
                group.selectToggle(before);
            }
        });
    }

    private ToggleButton button(String id, E value, Function<E, String> words, ObjectProperty<E> chosen) {
        ToggleButton button = new ToggleButton();
        Retranslation.bind(button.textProperty(), () -> words.apply(value));
        button.setId(id + "-" + value.name().toLowerCase(Locale.ROOT));
        button.setUserData(value);
        button.setToggleGroup(group);
        button.selectedProperty().addListener((_, _, isSelected) -> {
            if (isSelected) {
                chosen.set(value);
            }
        });
        return button;
    }

    private void select(E value) {
        group.getToggles().stream()
                .filter(toggle -> toggle.getUserData() == value)
                .findFirst()
                .ifPresent(group::selectToggle);
    }
}
