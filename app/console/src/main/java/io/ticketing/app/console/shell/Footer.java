package io.ticketing.app.console.shell;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.shell.tour.TourPane;
import io.ticketing.app.console.status.AwaitedArea;
import io.ticketing.app.console.status.ConsoleStatusBar;
import io.ticketing.app.console.status.FreeNotifier;
import io.ticketing.app.console.status.NoticeArea;
import io.ticketing.app.console.status.NoticeLog;
import io.ticketing.app.operations.analysis.findings.Loading;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignE;

/** The area below every view: the status bar with the notices and the export button and, while it is running, the tour. */
final class Footer extends VBox {
    private final Texts texts = Texts.forPackageOf(Footer.class);
    private final NoticeLog notices;
    private final ConsoleStatusBar status;
    private final AwaitedArea awaited;

    Footer(TourPane tour, NoticeLog notices, FreeNotifier free, Runnable openExport) {
        this.awaited = new AwaitedArea(free);
        this.notices = notices;
        NoticeArea area = new NoticeArea(notices);
        this.status = new ConsoleStatusBar(area.line(), awaited.chip(), exportButton(openExport));
        getChildren().addAll(tour, area.list(), awaited.list(), status);
    }

    private Button exportButton(Runnable openExport) {
        Button button = Buttons.of("export", texts.text("export"), MaterialDesignE.EXPORT, openExport);
        button.setTooltip(new Tooltip(texts.text("palette.export")));
        return button;
    }

    AwaitedArea awaited() {
        return awaited;
    }

    void tick(ConsoleState state, Optional<Loading> loading, long nowNanos) {
        notices.tick();
        awaited.tick();
        status.show(state, loading, nowNanos);
    }
}
