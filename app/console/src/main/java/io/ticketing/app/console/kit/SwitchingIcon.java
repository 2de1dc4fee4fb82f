package io.ticketing.app.console.kit;

import java.util.HashMap;
import java.util.Map;
import javafx.scene.Group;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.javafx.FontIcon;

/**
 * Shows one of a few icons at a time. It keeps the others hidden, because JavaFX matches a node against all style sheets
 * whenever it is added or gets another style class.
 */
final class SwitchingIcon extends Group {
    private final Map<Look, FontIcon> icons = new HashMap<>();

    private record Look(Ikon ikon, String styleClass) {}

    void show(Ikon ikon, String styleClass) {
        FontIcon wanted = icons.computeIfAbsent(new Look(ikon, styleClass), this::add);
        getChildren().forEach(icon -> icon.setVisible(icon.equals(wanted)));
    }

    private FontIcon add(Look look) {
        FontIcon icon = Icons.of(look.ikon(), look.styleClass());
        getChildren().add(icon);
        return icon;
    }
}
