package io.ticketing.app.console.views.keys.acquire;

import io.ticketing.app.console.kit.MissingLetters;
import io.ticketing.app.console.kit.keyboard.Shortcut;
import io.ticketing.app.console.views.actions.requests.AcquireForm;
import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.console.views.keys.LiveKeys;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.protocol.Key;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.controlsfx.control.PopOver;
import org.jspecify.annotations.Nullable;

/**
 * Opens the acquire form below a button, and sends its request. The form is built anew each time, so it has the current
 * language and theme. Use this class only on the JavaFX thread.
 */
public final class AcquirePopOver {
    private static final double GAP = 4;

    private final KeysViewModel keys;
    private final AcquireForecast forecast;
    private final InsightSource insights;
    private final Consumer<Intent> intents;
    private final LongSupplier owners;
    private AcquireForm lastSent = new AcquireForm("", "10", "30", "");
    private @Nullable PopOver shown;

    /**
     * Creates a closed form.
     *
     * @param owners generates the owner if none is typed
     */
    public AcquirePopOver(
            KeysViewModel keys,
            NameLookup names,
            InsightSource insights,
            LongSupplier nanoTime,
            Consumer<Intent> intents,
            LongSupplier owners) {
        this.keys = keys;
        this.forecast = new AcquireForecast(keys, names, nanoTime);
        this.insights = insights;
        this.intents = intents;
        this.owners = owners;
    }

    /** Opens the form with the selected key, if there is one, and with the wait and the lease of the last request. */
    public void open(Node button) {
        if (shown != null) {
            return;
        }
        Key selected = keys.selectedKeyProperty().get();
        String key = selected == null ? "" : MissingLetters.forField(selected);
        AcquirePane pane = new AcquirePane(
                new AcquireForm(key, lastSent.waitSeconds(), lastSent.leaseSeconds(), ""), forecast, this::send);
        KeyCompletion completion = new KeyCompletion(pane.keyField(), suggestions());
        PopOver popOver = popOverOf(pane);
        popOver.setOnHidden(_ -> {
            completion.dispose();
            shown = null;
        });
        shown = popOver;
        Bounds place = button.localToScreen(button.getLayoutBounds());
        popOver.show(button, place.getMaxX(), place.getMaxY() + GAP);
        pane.keyField().requestFocus();
        pane.keyField().selectAll();
    }

    private CompletionSearch suggestions() {
        LiveKeys live = keys.liveKeys();
        return new CompletionSearch(
                live::knownKeys, () -> insights.newest().patterns().stream().map(PatternSummary::pattern));
    }

    private static PopOver popOverOf(AcquirePane pane) {
        PopOver popOver = new PopOver(pane);
        popOver.setArrowLocation(PopOver.ArrowLocation.TOP_RIGHT);
        // Without a compositor, the space around an arrow, a round corner or a shadow is white, even in the dark theme.
        popOver.setArrowSize(0);
        popOver.setArrowIndent(0);
        popOver.setCornerRadius(0);
        popOver.setDetachable(false);
        popOver.setAnimated(false);
        // The control's own style sheet is white in every theme, and would win over ours.
        popOver.getRoot().getStylesheets().clear();
        keepKeystrokes(popOver);
        return popOver;
    }

    /** A popup passes unused keystrokes on to its window, where some letters are commands. A search closes the form. */
    private static void keepKeystrokes(PopOver popOver) {
        popOver.addEventHandler(KeyEvent.ANY, event -> {
            if (event.getCode() != KeyCode.ESCAPE
                    && !Shortcut.FIND.matches(event)
                    && !Shortcut.PALETTE.matches(event)) {
                event.consume();
            }
        });
    }

    private void send(AcquireForm form) {
        form.intent(owners).ifPresent(acquire -> {
            lastSent = form;
            close();
            intents.accept(acquire);
            keys.reveal(acquire.key());
        });
    }

    /** Keeps the open form's forecast current. */
    public void tick() {
        if (shown != null && shown.getContentNode() instanceof AcquirePane pane) {
            pane.showForecast();
        }
    }

    /** Closes the form without sending anything. */
    public void close() {
        if (shown != null) {
            shown.hide();
        }
    }
}
