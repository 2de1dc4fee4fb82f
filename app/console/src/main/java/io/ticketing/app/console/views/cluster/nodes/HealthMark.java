package io.ticketing.app.console.views.cluster.nodes;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.operations.analysis.health.NodeFact;
import io.ticketing.app.operations.analysis.health.ReportedHealth;
import java.util.Optional;
import javafx.scene.Node;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;
import org.kordamp.ikonli.materialdesign2.MaterialDesignN;

/** The shape beside a fact that is not simply normal. */
enum HealthMark {
    ALARM,
    WARNING,
    DIFFERENT,
    UNKNOWN,
    STALE;

    /** A node that is away keeps its last warnings, because they may be the reason. */
    static Optional<HealthMark> of(ReportedHealth health, NodeFact fact) {
        Optional<HealthMark> different = Optional.of(DIFFERENT).filter(_ -> health.differs(fact));
        return switch (health.read(fact).level()) {
            case ALARM -> Optional.of(ALARM);
            case WARNING -> Optional.of(WARNING);
            case UNKNOWN -> different.or(() -> Optional.of(UNKNOWN));
            case NORMAL -> health.isCurrent() ? different : Optional.of(STALE);
        };
    }

    Node icon() {
        return switch (this) {
            case ALARM -> Icons.of(MaterialDesignA.ALERT_OCTAGON, "mark-alarm");
            case WARNING -> Icons.of(MaterialDesignA.ALERT, "mark-warning");
            case DIFFERENT -> Icons.of(MaterialDesignN.NOT_EQUAL_VARIANT, "mark-warning");
            case UNKNOWN -> Icons.of(MaterialDesignH.HELP_CIRCLE_OUTLINE);
            case STALE -> Icons.of(MaterialDesignH.HISTORY);
        };
    }
}
