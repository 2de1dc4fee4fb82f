package io.ticketing.app.console.shell;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.shell.tour.TourPane;
import io.ticketing.app.console.status.ConsoleStatusBar;
import io.ticketing.app.console.status.NoticeLog;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import javafx.scene.control.Button;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignE;

/** The area below every view: the status bar with the notices and the export button and, while it is running, the tour. */
final class Footer extends VBox {
    private final Texts texts = Texts.forPackageOf(Footer.class);
    private final ConsoleStatusBar status;

    Footer(TourPane tour, NoticeLog notices, Runnable openExport) {
        status = new ConsoleStatusBar(notices, exportButton(openExport));
        getChildren().addAll(tour, status);
    }

    private Button exportButton(Runnable openExport) {
        Button button = Buttons.of("export", texts.text("export"), MaterialDesignE.EXPORT, openExport);
        button.setTooltip(new Tooltip(texts.text("palette.export")));
        return button;
    }

    void tick(ConsoleState state, long nowNanos) {
        status.show(state, nowNanos);
    }
}
