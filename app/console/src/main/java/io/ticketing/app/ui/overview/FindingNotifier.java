package io.ticketing.app.ui.overview;

import io.ticketing.app.diagnosis.Finding;
import io.ticketing.app.diagnosis.FindingWords;
import io.ticketing.app.diagnosis.Severity;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/**
 * Reports warnings and critical findings with a badge and with notices, whichever view is open. Use it only on the
 * JavaFX thread.
 */
public final class FindingNotifier {
    private final Texts texts = Texts.beside(FindingNotifier.class);
    private final OverviewViewModel model;
    private final BooleanSupplier isQuiet;
    private final Consumer<String> tell;
    private final FontIcon icon = Icons.of(MaterialDesignA.ALERT);
    private final Button badge;
    private FindingNotices notices = new FindingNotices();
    private @Nullable Situation shown;

    /**
     * Creates a notifier for the model's findings.
     *
     * @param isQuiet returns whether notices are turned off
     * @param tell shows a notice
     * @param open opens the view of the findings
     */
    public FindingNotifier(OverviewViewModel model, BooleanSupplier isQuiet, Consumer<String> tell, Runnable open) {
        this.model = model;
        this.isQuiet = isQuiet;
        this.tell = tell;
        this.badge = Buttons.badge("alarm-badge", texts.text("badge.hint"), MaterialDesignA.ALERT, open);
        badge.setGraphic(icon);
        model.target().addListener((_, _, _) -> notices = new FindingNotices());
    }

    /** Returns the badge that shows the number of urgent findings. It is hidden while there are none. */
    public Node badge() {
        return badge;
    }

    /** Updates the badge and announces new findings. */
    @SuppressWarnings("ReferenceEquality") // The situation is large, and is the same object while unchanged.
    public void tick(long nowNanos) {
        model.refresh();
        Situation situation = model.situation();
        if (situation == shown) {
            return;
        }
        shown = situation;
        List<Finding> urgent = situation.diagnosis().standing().stream()
                .filter(finding -> finding.severity().isAtLeast(Severity.WARNING))
                .toList();
        badge.setText(urgent.isEmpty() ? "" : texts.text("badge", urgent.size()));
        urgent.stream().findFirst().map(Finding::severity).ifPresent(worst -> {
            Tones.mark(badge, worst);
            icon.setIconCode(Tones.icon(worst));
        });
        List<Finding> due = notices.due(urgent, nowNanos).stream()
                .filter(finding -> !situation.isLastSeen(finding))
                .toList();
        if (!due.isEmpty() && !isQuiet.getAsBoolean()) {
            tell.accept(notice(due, situation.words()));
        }
    }

    private String notice(List<Finding> due, FindingWords words) {
        Finding first = due.getFirst();
        String one = texts.text("notice", words.title(first), words.severity(first.severity()), words.summary(first));
        return due.size() == 1 ? one : texts.text("notice.many", one, due.size() - 1);
    }
}
