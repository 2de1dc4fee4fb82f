package io.ticketing.app.console.kit;

import java.util.Locale;
import java.util.function.Function;
import javafx.beans.property.ObjectProperty;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Region;
import org.controlsfx.control.SegmentedButton;

/** Binds a {@link SegmentedButton} to the values of an enum. Use it only on the JavaFX thread. */
public final class Segments {
    private Segments() {}

    /**
     * Creates a segment for each value of the enum. Exactly one of them is always selected.
     *
     * @param id the prefix of the segments' ids, which have the form {@code id-name}
     * @param chosen the selected value, which is kept in sync with the segments in both directions
     */
    public static <E extends Enum<E>> SegmentedButton of(
            String id, Function<E, String> words, ObjectProperty<E> chosen) {
        SegmentedButton segments = new SegmentedButton();
        segments.setMinWidth(Region.USE_PREF_SIZE);
        for (E value : chosen.get().getDeclaringClass().getEnumConstants()) {
            ToggleButton segment = new ToggleButton();
            segment.setId(id + "-" + value.name().toLowerCase(Locale.ROOT));
            segment.setMnemonicParsing(false);
            Retranslation.bind(segment.textProperty(), () -> words.apply(value));
            // ControlsFX groups the segments only once they are shown, but the value may change before that.
            segment.setToggleGroup(segments.getToggleGroup());
            segment.selectedProperty().subscribe(isSelected -> {
                if (isSelected) {
                    chosen.set(value);
                }
            });
            chosen.subscribe(now -> {
                if (now == value) {
                    segment.setSelected(true);
                }
            });
            segments.getButtons().add(segment);
        }

        segments.getToggleGroup().selectedToggleProperty().addListener((_, before, now) -> {
            if (now == null) {
                segments.getToggleGroup().selectToggle(before);
            }
        });
        return segments;
    }
}
