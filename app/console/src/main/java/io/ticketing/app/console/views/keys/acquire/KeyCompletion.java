package io.ticketing.app.console.views.keys.acquire;

import io.ticketing.app.console.kit.CutColumn;
import io.ticketing.app.console.kit.LabelConverter;
import io.ticketing.app.console.kit.MissingLetters;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.Key;
import javafx.beans.binding.Bindings;
import javafx.event.Event;
import javafx.event.EventDispatcher;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.PopupControl;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.util.Callback;
import javafx.util.Subscription;
import org.controlsfx.control.textfield.AutoCompletionBinding;
import org.jspecify.annotations.Nullable;

/**
 * Completes keys and patterns in a field. ControlsFX searches on a thread of its own, once the typing pauses.
 *
 * <p>Unlike the stock binding, this one selects no suggestion by itself. A free key is not among the server's keys, so
 * Enter would otherwise turn {@code order:1} into {@code order:10}.
 */
final class KeyCompletion extends AutoCompletionBinding<Key> {
    private static final long PAUSE_MILLIS = 120;

    private final Texts texts = Texts.forPackageOf(KeyCompletion.class);
    private final CutColumn cuts = new CutColumn();
    private final TextField field;
    private final CompletionSearch suggestions;
    private final Subscription listeners;
    private @Nullable ListView<?> list;

    KeyCompletion(TextField field, CompletionSearch suggestions) {
        super(
                field,
                request -> suggestions.find(request.getUserText()),
                new LabelConverter<>(MissingLetters::forField));
        this.field = field;
        this.suggestions = suggestions;
        setDelay(PAUSE_MILLIS);
        prefWidthProperty().bind(field.widthProperty());
        listeners = field.textProperty()
                .subscribe((_, typed) -> search(typed))
                .and(field.focusedProperty().subscribe((_, _) -> stop()));
        leaveEditingToField(getAutoCompletionPopup());
        getAutoCompletionPopup().skinProperty().addListener((_, _, skin) -> {
            if (skin != null && skin.getNode() instanceof ListView<?> shown) {
                list = shown;
                applyTheme(shown);
                keepCutKeysApart(shown);
            }
        });
    }

    private void search(String typed) {
        clearSelection();
        suggestions.want(typed);
        setUserInput(typed);
    }

    private void stop() {
        suggestions.want("");
        hidePopup();
    }

    /** The list gets each keystroke before the field, and would swallow Enter, Home, End and Ctrl+A. */
    private void leaveEditingToField(PopupControl popup) {
        EventDispatcher usual = popup.getScene().getEventDispatcher();
        popup.getScene()
                .setEventDispatcher((event, tail) -> isForField(event) ? event : usual.dispatchEvent(event, tail));
        // Tab takes a suggestion, and must not also leave a pattern that still needs its id.
        popup.addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.TAB && !popup.isShowing()) {
                event.consume();
            }
        });
    }

    private boolean isForField(Event event) {
        return event instanceof KeyEvent key
                && switch (key.getCode()) {
                    case UP, DOWN, ESCAPE -> false;
                    case ENTER, TAB -> list == null || list.getSelectionModel().isEmpty();
                    default -> true;
                };
    }

    @Override
    protected void showPopup() {
        if (!suggestions.isWanted(field.getText())) {
            return;
        }
        super.showPopup();
        clearSelection();
    }

    /** Replaces the skin's colors and its fixed height of rows, which ignore the theme and the text size. */
    private void applyTheme(ListView<?> shown) {
        shown.setId("key-suggestions");
        shown.setAccessibleText(texts.text("suggestions"));
        shown.getStylesheets().clear();
        shown.prefHeightProperty()
                .bind(Bindings.createDoubleBinding(
                        () -> shown.getItems().size() * Math.ceil(shown.getFixedCellSize())
                                + shown.snappedTopInset()
                                + shown.snappedBottomInset(),
                        shown.getItems(),
                        shown.fixedCellSizeProperty(),
                        shown.insetsProperty()));
    }

    private <T> void keepCutKeysApart(ListView<T> shown) {
        Callback<ListView<T>, ListCell<T>> usual = shown.getCellFactory();
        shown.setCellFactory(view -> {
            ListCell<T> cell = usual.call(view);
            cuts.add(cell);
            return cell;
        });
    }

    private void clearSelection() {
        if (list != null) {
            list.getSelectionModel().clearSelection();
            list.getFocusModel().focus(-1);
        }
    }

    /** Selects the first star of a pattern, so that the id which is typed next replaces it. */
    @Override
    protected void completeUserInput(Key completion) {
        String text = MissingLetters.forField(completion);
        field.setText(text);
        int star = text.indexOf('*');
        if (star < 0) {
            field.end();
        } else {
            field.selectRange(star, star + (text.startsWith("**", star) ? 2 : 1));
        }
    }

    @Override
    public void dispose() {
        listeners.unsubscribe();
        stop();
    }
}
