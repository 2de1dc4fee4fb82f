package io.ticketing.app.console.kit;

import io.ticketing.app.operations.analysis.findings.Severity;
import java.util.Locale;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignB;
import org.kordamp.ikonli.materialdesign2.MaterialDesignI;

/**
 * Maps each severity of a finding to an icon, and to a pseudo-class that sets the color.
 */
public final class SeverityStyles {
    public static final Ikon MUTED_ICON = MaterialDesignB.BELL_OFF_OUTLINE;

    private SeverityStyles() {}

    public static Ikon icon(Severity severity) {
        return switch (severity) {
            case CRITICAL -> MaterialDesignA.ALERT_OCTAGON;
            case WARNING -> MaterialDesignA.ALERT;
            case NOTICE -> MaterialDesignI.INFORMATION_OUTLINE;
        };
    }

    /** Sets the pseudo-class that is named after the constant, and clears those of the enum's other constants. */
    public static <E extends Enum<E>> void mark(Node node, E constant) {
        for (E each : constant.getDeclaringClass().getEnumConstants()) {
            node.pseudoClassStateChanged(
                    PseudoClass.getPseudoClass(each.name().toLowerCase(Locale.ROOT)), each.equals(constant));
        }
    }
}
