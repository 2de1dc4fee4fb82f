package io.ticketing.app.console.views.keys.acquire;

import io.ticketing.app.console.kit.TypingGuard;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.RequestEntry;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import org.jspecify.annotations.Nullable;

/**
 * Cancels a request that waits, releases its lock, or dismisses its outcome. It is one button, so that it keeps its place
 * and the focus when the key is granted.
 */
final class OwnRequestButton extends Button {
    private final Texts texts = Texts.forPackageOf(OwnRequestButton.class);
    private @Nullable RequestEntry shown;

    OwnRequestButton(Consumer<RequestEntry> action) {
        getStyleClass().add("own-action");
        // Dismiss is guarded too, because the button can turn into Release at any moment.
        TypingGuard.protect(this);
        setOnAction(_ -> Optional.ofNullable(shown).ifPresent(action));
    }

    void show(RequestEntry entry, String sentence) {
        shown = entry;
        setText(texts.text(entry.isHeld() ? "own.release" : entry.isRunning() ? "own.cancel" : "own.dismiss"));
        setDisable(entry.isRunning() && !entry.isWaiting());
        setAccessibleHelp(sentence);
    }
}
