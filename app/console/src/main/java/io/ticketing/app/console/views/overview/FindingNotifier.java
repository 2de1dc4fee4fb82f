package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.SeverityStyles;
import io.ticketing.app.console.status.Notifier;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.function.BooleanSupplier;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/**
 * Reports findings that are warnings or critical and not muted, with a badge and with notices, whichever view is
 * open. Use it only on the JavaFX thread.
 */
public final class FindingNotifier {
    private static final PseudoClass MUTED = PseudoClass.getPseudoClass("muted");

    private final Texts texts = Texts.forPackageOf(FindingNotifier.class);
    private final OverviewViewModel model;
    private final BooleanSupplier isQuiet;
    private final BooleanSupplier isInFront;
    private final Notifier notifier;
    private final FontIcon icon = Icons.of(MaterialDesignA.ALERT);
    private final Button badge;
    private FindingAnnouncer announcer = new FindingAnnouncer();
    private @Nullable OverviewSnapshot shown;

    /**
     * Creates a notifier for the model's findings.
     *
     * @param isQuiet returns whether notices are turned off
     * @param isInFront returns whether a notice appears in the window, where its figures would soon differ from the live ones
     * @param open opens the view of the findings
     */
    public FindingNotifier(
            OverviewViewModel model,
            BooleanSupplier isQuiet,
            BooleanSupplier isInFront,
            Notifier notifier,
            Runnable open) {
        this.model = model;
        this.isQuiet = isQuiet;
        this.isInFront = isInFront;
        this.notifier = notifier;
        this.badge = Buttons.badge("alarm-badge", texts.text("badge.hint"), MaterialDesignA.ALERT, open);
        badge.setGraphic(icon);
        model.target().addListener((_, _, _) -> announcer = new FindingAnnouncer());
    }

    /**
     * Returns the badge that shows the number of open incidents, or else of active warnings. It is muted once all are
     * muted, and hidden while there are none.
     */
    public Node badge() {
        return badge;
    }

    /** Updates the badge and announces new findings. */
    @SuppressWarnings("ReferenceEquality") // The snapshot is large, and is the same object while unchanged.
    public void tick(long nowNanos) {
        model.refresh();
        OverviewSnapshot snapshot = model.situation();
        if (snapshot == shown) {
            return;
        }
        shown = snapshot;
        snapshot.diagnosis().active().stream().filter(snapshot::isMuted).forEach(announcer::forget);
        List<Finding> urgent = snapshot.unanswered().stream()
                .filter(finding -> finding.severity().isAtLeast(Severity.WARNING))
                .toList();
        showBadge(urgent, snapshot);
        List<Finding> due = announcer.due(urgent, snapshot::isLastSeen, nowNanos);
        if (!due.isEmpty() && !isQuiet.getAsBoolean()) {
            FindingFormatter formatter = namesFor(due.getFirst(), snapshot).formatter();
            notifier.show(
                    due.getFirst().severity(),
                    notice(due, isInFront.getAsBoolean() ? formatter.besideFigures() : formatter));
        }
    }

    /** The notice names a host as its card does. */
    private static OverviewSnapshot namesFor(Finding finding, OverviewSnapshot snapshot) {
        return snapshot.unansweredIncidents().stream()
                .filter(trouble -> trouble.finding().equals(finding))
                .findFirst()
                .map(snapshot::about)
                .orElse(snapshot);
    }

    private void showBadge(List<Finding> urgent, OverviewSnapshot snapshot) {
        List<Trouble> open = snapshot.unansweredIncidents();
        badge.pseudoClassStateChanged(MUTED, urgent.isEmpty() && open.isEmpty());
        if (urgent.isEmpty() && open.isEmpty()) {
            long muted = snapshot.listed().stream()
                    .filter(finding -> finding.severity().isAtLeast(Severity.WARNING))
                    .count();
            badge.setText(muted == 0 ? "" : texts.text("badge.muted", muted));
            icon.setIconCode(SeverityStyles.MUTED_ICON);
        } else {
            Severity worst =
                    urgent.isEmpty() ? Severity.WARNING : urgent.getFirst().severity();
            badge.setText(counted(urgent, open));
            SeverityStyles.mark(badge, worst);
            icon.setIconCode(SeverityStyles.icon(worst));
        }
    }

    /** What goes on comes before the incidents whose alerts only wait to close. */
    private String counted(List<Finding> urgent, List<Trouble> open) {
        long going = open.stream().filter(Trouble::goesOn).count();
        if (going > 0) {
            return texts.text("badge.incidents", going);
        }
        return open.isEmpty() || urgent.stream().anyMatch(Finding::goesOn)
                ? texts.text("badge", urgent.size())
                : texts.text("badge.closing", open.size());
    }

    private String notice(List<Finding> due, FindingFormatter formatter) {
        Finding first = due.getFirst();
        String one = texts.text(
                "notice", formatter.title(first), formatter.severity(first.severity()), formatter.lead(first));
        return due.size() == 1 ? one : texts.text("notice.many", one, due.size() - 1);
    }
}
