package io.ticketing.app.console.views.keys.details;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.CopyLabel;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.SeverityStyles;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.KeyText;
import java.util.List;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/** The top of a key's details, which never scrolls: its name, its state and its buttons. Use it only on the JavaFX thread. */
public final class DetailsHead extends VBox {

    private static final PseudoClass MEANT_TO_STAY = PseudoClass.getPseudoClass("meant-to-stay");
    private static final PseudoClass OPENED = PseudoClass.getPseudoClass("opened");

    private final Texts texts = Texts.forPackageOf(DetailsHead.class);
    private final CopyLabel key = new CopyLabel(texts.text("copy"), "details-key");
    private final Label status = Labels.uncut("", "details-status");
    private final FontIcon statusIcon = Icons.of(MaterialDesignL.LOCK, "status-icon");
    private final Label stale = Labels.note("details-stale", "strip-title");
    private final Label obstacle = Labels.note("details-obstacle", "hint");
    private final Button back;
    private final Button open;
    private final Button close;
    private final HBox tools;
    private final List<Node> lockButtons;
    private boolean isOpened;

    /** What the buttons do that change no lock. */
    public record Routes(Runnable open, Runnable back, Runnable close, Runnable showTimeline) {}

    /**
     * Creates the head of a pane.
     *
     * @param whyNoRelease the reason why no key at all can be released, or an empty string
     */
    public DetailsHead(Routes routes, Node pinButton, List<Node> lockButtons, ObservableValue<String> whyNoRelease) {
        this.lockButtons = lockButtons;
        back = Buttons.of("details-back", texts.text("back"), MaterialDesignA.ARROW_LEFT, routes.back());
        open = Buttons.icon("details-open", texts.text("open"), MaterialDesignA.ARROW_EXPAND, routes.open());
        close = Buttons.icon("details-close", texts.text("close"), MaterialDesignC.CLOSE, routes.close());
        tools = Panes.row(
                4,
                pinButton,
                Buttons.of(
                        "details-timeline",
                        texts.text("timeline"),
                        MaterialDesignC.CHART_TIMELINE,
                        routes.showTimeline()));
        List.of(open, close).forEach(button -> button.getStyleClass().add("flat"));
        getStyleClass().add("details-head");
        key.setWrapText(true);
        key.setMinHeight(USE_PREF_SIZE);
        status.setGraphic(statusIcon);
        obstacle.textProperty().bind(whyNoRelease);
        layOut();
    }

    void arrange(boolean isOpenedNow) {
        if (isOpenedNow != isOpened) {
            isOpened = isOpenedNow;
            layOut();
            // The language may have changed while some buttons were not part of the window.
            Retranslation.translateTree(this);
        }
    }

    private void layOut() {
        pseudoClassStateChanged(OPENED, isOpened);
        if (isOpened) {
            Toolbar bar = new Toolbar(back, key, status, Panes.spacer(), tools);
            bar.getChildren().addAll(lockButtons);
            getChildren().setAll(bar, stale, obstacle);
        } else {
            FlowPane actions = new FlowPane(8, 4);
            actions.getStyleClass().add("details-actions");
            actions.getChildren().addAll(lockButtons);
            getChildren()
                    .setAll(
                            Panes.row(0, key, Panes.spacer(), open, close),
                            Panes.row(4, status, Panes.spacer(), tools),
                            actions,
                            stale,
                            obstacle);
        }
    }

    void show(KeyDetails details, boolean isUnknown, boolean isMeantToStay) {
        key.show(KeyText.escaped(details.key()), KeyText.forField(details.key()));
        status.setText(texts.text(isUnknown ? "status.unknown" : "status." + details.status()));
        statusIcon.setIconCode(
                switch (details.status()) {
                    case HELD -> MaterialDesignL.LOCK;
                    case EXPIRED -> MaterialDesignT.TIMER_SAND;
                    case RESERVED -> MaterialDesignL.LOCK_CLOCK;
                    case RELEASED -> MaterialDesignL.LOCK_OPEN_VARIANT_OUTLINE;
                });
        SeverityStyles.mark(statusIcon, details.status());
        statusIcon.pseudoClassStateChanged(MEANT_TO_STAY, isMeantToStay);
    }

    void showStale(String sentence) {
        stale.setText(sentence);
    }
}
