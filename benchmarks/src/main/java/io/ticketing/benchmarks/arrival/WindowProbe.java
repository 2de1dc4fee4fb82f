package io.ticketing.benchmarks.arrival;

import io.ticketing.app.boot.Main;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ButtonBase;
import javafx.scene.text.Text;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * Runs the console of any build, and prints a line when its window shows each thing that a user waits for. It knows only
 * the main class and the words on the screen, so that it works with other versions too.
 */
final class WindowProbe {
    static final String SHOWN = "probe: shown";
    static final String ANSWER = "probe: answer";
    static final String CLICKED = "probe: clicked";

    static final String MONTH = "probe: month";

    static final String CLICKED_FOR_PATTERNS = "probe: clicked for patterns";
    static final String PATTERNS = "probe: patterns";
    static final String DONE = "probe: done";

    private static final String MONTH_BUTTON = "Month";
    private static final long POLL_MILLIS = 25;

    private WindowProbe() {}

    public static void main(String[] arguments) {
        Thread.ofPlatform().daemon().start(() -> {
            try {
                watch();
            } catch (InterruptedException ending) {
                Thread.currentThread().interrupt();
            }
        });
        Main.main(arguments);
    }

    private static void watch() throws InterruptedException {
        // Asking JavaFX for its windows before it has started is harmless, unlike handing it a task.
        while (Window.getWindows().isEmpty()) {
            Thread.sleep(POLL_MILLIS / 5);
        }
        System.out.println(SHOWN);
        await(() -> shows(Shop.CULPRIT) && button("Force release").isPresent());
        System.out.println(ANSWER);
        if (onFx(() -> click(MONTH_BUTTON, CLICKED))) {
            await(() -> shows(OlderIncidents.SUBJECT));
            System.out.println(MONTH);
        }
        if (onFx(() -> click("Contention", "probe: contention"))) {
            await(() -> shows("Blockers"));
            if (onFx(() -> click(MONTH_BUTTON, CLICKED_FOR_PATTERNS))) {
                await(() -> shows(OlderSums.PATTERN));
                System.out.println(PATTERNS);
            }
        }
        System.out.println(DONE);
    }

    private static boolean click(String words, String line) {
        Optional<ButtonBase> found = button(words);
        found.ifPresent(button -> {
            System.out.println(line);
            button.fire();
        });
        return found.isPresent();
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        while (!onFx(condition)) {
            Thread.sleep(POLL_MILLIS);
        }
    }

    private static boolean onFx(BooleanSupplier task) {
        return CompletableFuture.supplyAsync(task::getAsBoolean, Platform::runLater)
                .join();
    }

    private static boolean shows(String words) {
        return visible().anyMatch(node -> node instanceof Text text && has(text.getText(), words));
    }

    private static Optional<ButtonBase> button(String words) {
        return visible()
                .filter(ButtonBase.class::isInstance)
                .map(ButtonBase.class::cast)
                .filter(button -> !button.isDisabled() && has(button.getText(), words))
                .findFirst();
    }

    private static boolean has(@Nullable String text, String words) {
        return text != null && text.replaceAll("\\h", " ").contains(words);
    }

    private static Stream<Node> visible() {
        return List.copyOf(Window.getWindows()).stream()
                .flatMap(window -> visibleIn(window.getScene().getRoot()));
    }

    private static Stream<Node> visibleIn(Node node) {
        if (!node.isVisible()) {
            return Stream.empty();
        }
        return node instanceof Parent parent
                ? Stream.concat(
                        Stream.of(node),
                        parent.getChildrenUnmodifiable().stream().flatMap(WindowProbe::visibleIn))
                : Stream.of(node);
    }
}
