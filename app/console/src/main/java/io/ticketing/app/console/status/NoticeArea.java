package io.ticketing.app.console.status;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Clipboards;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.SeverityStyles;
import io.ticketing.app.console.status.NoticeLog.Notice;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.Optional;
import javafx.beans.Observable;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignB;
import org.kordamp.ikonli.materialdesign2.MaterialDesignI;

/**
 * Shows notices without covering or moving any control. The current notice takes one line in the status bar. The user
 * can open a list above that bar, which has the recent notices in full. Use this class only on the JavaFX thread.
 */
public final class NoticeArea {

    private final Texts texts = Texts.forPackageOf(NoticeArea.class);
    private final NoticeLog log;
    private final FontIcon bell = Icons.of(MaterialDesignB.BELL_OUTLINE);
    private final ToggleButton toggle = new ToggleButton("", bell);
    private final FontIcon icon = Icons.of(MaterialDesignI.INFORMATION);
    private final Button current = Buttons.of("notice", "", toggle::fire);
    private final Button copy = Buttons.of("notice-copy", texts.text("notice.copy"), this::copyCurrent);
    private final HBox line = Panes.row(4, toggle, current, copy);
    private final VBox rows = new VBox();
    private final ScrollPane list = Panes.scrolling(rows);

    public NoticeArea(NoticeLog log) {
        this.log = log;
        buildLine();
        buildList();
        log.current().subscribe(this::showCurrent);
        log.recent().addListener((Observable _) -> fillList());
        log.unread().subscribe(this::showUnread);
        log.current().subscribe(this::showUnread);
        toggle.selectedProperty().subscribe(this::fillList);
    }

    private void buildLine() {
        toggle.setId("notices-toggle");
        toggle.setMinWidth(HBox.USE_PREF_SIZE);
        toggle.setAccessibleText(texts.text("notices"));
        toggle.setTooltip(new Tooltip(texts.text("notices")));
        current.getStyleClass().add(Labels.CUT_AT_END);
        current.setGraphic(icon);
        current.setMnemonicParsing(false);
        current.setMinWidth(0);
        copy.managedProperty().bind(copy.visibleProperty());
        // The line gets only the width that the rest of the status bar leaves.
        line.setPrefWidth(0);
        HBox.setHgrow(line, Priority.ALWAYS);
        line.addEventHandler(KeyEvent.KEY_PRESSED, this::closeOnEscape);
    }

    private void buildList() {
        list.setId("notices");
        list.setAccessibleText(texts.text("notices"));
        list.setFocusTraversable(true);
        list.visibleProperty().bind(toggle.selectedProperty());
        list.managedProperty().bind(list.visibleProperty());
        list.addEventHandler(KeyEvent.KEY_PRESSED, this::closeOnEscape);
        rows.getStyleClass().add("notice-rows");
        Retranslation.onLanguageChange(list, this::fillList);
    }

    private void closeOnEscape(KeyEvent event) {
        if (event.getCode() == KeyCode.ESCAPE && toggle.isSelected()) {
            toggle.setSelected(false);
            toggle.requestFocus();
            event.consume();
        }
    }

    /** Returns the part for the status bar: the button that opens the list, and the current notice. */
    public Node line() {
        return line;
    }

    /** Returns the list of recent notices, which takes no space while it is closed. */
    public Node list() {
        return list;
    }

    private void showCurrent(Optional<Notice> notice) {
        Severity severity = notice.map(Notice::severity).orElse(Severity.NOTICE);
        current.setText(notice.map(shown -> shown.text().replaceAll("\\R", " ")).orElse(""));
        current.setVisible(notice.isPresent());
        SeverityStyles.mark(current, severity);
        icon.setIconCode(SeverityStyles.icon(severity));
        copy.setVisible(notice.flatMap(Notice::errorDetails).isPresent());
    }

    private void copyCurrent() {
        log.current().getValue().flatMap(Notice::errorDetails).ifPresent(Clipboards::copy);
    }

    private void showUnread() {
        if (toggle.isSelected()) {
            log.markRead();
        }
        toggle.setText(log.unread().get() == 0 ? "" : Formats.count(log.unread().get()));
        SeverityStyles.mark(toggle, log.gravestUnread());
        bell.setIconCode(
                log.gravestUnread() == Severity.NOTICE ? MaterialDesignB.BELL_OUTLINE : MaterialDesignB.BELL_ALERT);
    }

    private void fillList() {
        rows.getChildren().clear();
        if (toggle.isSelected()) {
            log.markRead();
            log.recent().forEach(notice -> rows.getChildren().add(row(notice)));
            if (log.recent().isEmpty()) {
                rows.getChildren().add(Labels.of(texts.text("notices.none"), "muted"));
            }
        }
    }

    private Node row(Notice notice) {
        Label text = Labels.paragraph(notice.text());
        text.setGraphic(Icons.of(
                SeverityStyles.icon(notice.severity()),
                "finding-" + notice.severity().id()));
        HBox.setHgrow(text, Priority.ALWAYS);
        HBox row = new HBox(12, Labels.uncut(Formats.clockTime(notice.at().toEpochMilli()), "muted"), text);
        notice.errorDetails()
                .map(details -> Buttons.of("notices-copy", texts.text("notice.copy"), () -> Clipboards.copy(details)))
                .ifPresent(row.getChildren()::add);
        return row;
    }
}
