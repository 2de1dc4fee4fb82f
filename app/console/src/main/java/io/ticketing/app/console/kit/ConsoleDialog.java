package io.ticketing.app.console.kit;

import java.util.Optional;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBar;
import javafx.scene.control.ButtonType;
import javafx.scene.control.Dialog;
import javafx.scene.control.DialogPane;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.stage.Modality;
import javafx.stage.Window;
import javafx.stage.WindowEvent;
import org.jspecify.annotations.Nullable;

/**
 * The frame of every dialog: a title, a column of content and a row of buttons. It has its owner's theme and fits on
 * the screen. Escape closes it, so every dialog needs {@link #addCancel} or {@link #addClose}. The other buttons only
 * run their action, which may call {@link #close}. Use it only on the JavaFX thread.
 */
public final class ConsoleDialog {
    private final Dialog<ButtonType> dialog = new Dialog<>();
    private final DialogPane pane = dialog.getDialogPane();
    private Optional<Button> defaultButton = Optional.empty();

    /** Creates a dialog without content and buttons. The id names it for style sheets and tests. */
    public ConsoleDialog(@Nullable Window owner, String id, String title) {
        Label heading = Labels.paragraph(title, "dialog-title");
        dialog.initOwner(owner);
        dialog.titleProperty().bind(heading.textProperty());
        pane.setId(id);
        pane.setHeader(heading);
        // Some window managers open a dialog at its minimum height.
        pane.setMinHeight(Region.USE_PREF_SIZE);
        if (owner != null && owner.getScene() != null) {
            pane.getStylesheets().setAll(owner.getScene().getStylesheets());
        }
        window().addEventHandler(WindowEvent.WINDOW_SHOWN, _ -> fit());
    }

    /** Shows the nodes one below the other, as wide as they ask to be. */
    public void setContent(Node... parts) {
        pane.setContent(column(parts));
    }

    /** Shows the nodes one below the other. The width is in pixels at the default text size. */
    public void setContent(double width, Node... parts) {
        VBox column = column(parts);
        Ems.prefWidth(column, width);
        pane.setContent(column);
    }

    /** Shows content for which the dialog never changes its size. */
    public void setSteadyContent(SteadyContent content) {
        pane.setContent(content);
    }

    private static VBox column(Node... parts) {
        return Panes.column("dialog-content", 0, parts);
    }

    /** Adds the button that closes the dialog, as Escape does. */
    public Button addCancel(String id, String text) {
        return add(id, new ButtonType(text, ButtonBar.ButtonData.CANCEL_CLOSE), this::close);
    }

    /** Adds the Close button of a dialog that asks nothing. Its id is the dialog's id followed by "-close". */
    public Button addClose() {
        return addCancel(pane.getId() + "-close", ButtonType.CLOSE.getText());
    }

    /** Adds the button that Enter presses. Its action must destroy nothing, because a held key repeats. */
    public Button addDefault(String id, String text, Runnable action) {
        Button button = add(id, new ButtonType(text, ButtonBar.ButtonData.OK_DONE), action);
        makeDefault(button);
        return button;
    }

    /** Adds a button that confirms something, and so must be pressed {@linkplain Buttons#deliberate deliberately}. */
    public Button addConfirmation(String id, String text, Runnable action) {
        return Buttons.deliberate(add(id, new ButtonType(text, ButtonBar.ButtonData.OTHER), action));
    }

    /** Adds a button at the left edge, apart from the buttons that answer the dialog's question. */
    public Button addAside(String id, String text, Runnable action) {
        return add(id, new ButtonType(text, ButtonBar.ButtonData.LEFT), action);
    }

    /** Lets Enter press one of this dialog's buttons. */
    public void makeDefault(Button button) {
        defaultButton = Optional.of(button);
    }

    private Button add(String id, ButtonType type, Runnable action) {
        pane.getButtonTypes().add(type);
        Button button = (Button) pane.lookupButton(type);
        button.setId(id);
        // Size the button by its own text. The button bar would measure it before the styles have enlarged it.
        ButtonBar.setButtonUniformSize(button, false);
        button.setMinWidth(Region.USE_PREF_SIZE);
        button.managedProperty().bind(button.visibleProperty());
        button.addEventFilter(ActionEvent.ACTION, event -> {
            event.consume();
            action.run();
        });
        return button;
    }

    /** Keeps the owner usable while the dialog is open. Call it before {@link #show}. */
    public void keepOwnerUsable() {
        dialog.initModality(Modality.NONE);
    }

    /** Runs the action when the dialog has closed, in whichever way. */
    public void onClosed(Runnable action) {
        window().addEventHandler(WindowEvent.WINDOW_HIDDEN, _ -> action.run());
    }

    /** Opens the dialog and returns without waiting for it. */
    public void show() {
        // Set this last, because the pane chooses its default button again whenever a button is added.
        defaultButton.ifPresent(button -> button.setDefaultButton(true));
        dialog.show();
    }

    /** Opens the dialog with the focus on the given node. */
    public void show(Node focused) {
        show();
        window().requestFocus();
        focused.requestFocus();
    }

    /** Resizes the open dialog after its content has changed. */
    public void fit() {
        Dialogs.fit(pane);
    }

    /** Enlarges the open dialog if its content no longer fits. It never shrinks, so its buttons mostly stay put. */
    public void growToFit() {
        pane.applyCss();
        if (pane.prefHeight(pane.getWidth()) > pane.getHeight()) {
            fit();
        }
    }

    /** Returns the dialog's own window, which can own a file chooser. */
    public Window window() {
        return pane.getScene().getWindow();
    }

    public boolean isShowing() {
        return dialog.isShowing();
    }

    public void close() {
        dialog.setResult(ButtonType.CLOSE);
        dialog.close();
    }
}
