package io.ticketing.app.console.testing;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.shell.ConsoleWindow;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.IntStream;
import javafx.embed.swing.SwingFXUtils;
import javafx.scene.Node;
import javafx.scene.control.DialogPane;
import javax.imageio.ImageIO;
import org.awaitility.core.ConditionFactory;
import org.testfx.util.WaitForAsyncUtils;

/** Saves screenshots in {@code target/screenshots}, and checks that the view under test is drawn in them. */
public final class Screenshots {
    private static final Path DIRECTORY = Path.of("target", "screenshots");

    /** Backgrounds and borders have a few colours. The smoothed edges of even one word of text have more than this. */
    private static final int MIN_COLOURS = 21;

    private Screenshots() {}

    /**
     * Waits until the node is drawn, and saves a screenshot of its whole window. For a console window or a dialog, only the
     * open view or the dialog's content counts, and not the bars and buttons around it.
     */
    public static void take(String name, Node node) throws IOException {
        take(name, node, await());
    }

    /** Does the same as {@link #take(String, Node)}, and waits as long as {@code waiting} allows. */
    public static void take(String name, Node node, ConditionFactory waiting) throws IOException {
        WaitForAsyncUtils.waitForFxEvents(10);
        waiting.untilAsserted(() -> {
            long colours = onFx(() -> coloursDrawnBy(contentOf(node)));
            assertThat(colours).as("colours that the view in %s draws", name).isGreaterThanOrEqualTo(MIN_COLOURS);
        });
        save(name, node);
    }

    /** Saves a screenshot of the node's window as it is now, without any check. */
    public static void save(String name, Node node) throws IOException {
        Files.createDirectories(DIRECTORY);
        ImageIO.write(
                onFx(() -> windowOf(node)),
                "png",
                DIRECTORY.resolve(name + ".png").toFile());
    }

    private static Node contentOf(Node node) {
        return switch (node) {
            case ConsoleWindow window -> window.getCenter();
            case DialogPane dialog -> Objects.requireNonNullElse(dialog.getContent(), dialog);
            default -> node;
        };
    }

    /**
     * Counts the colours of those pixels of the window that change when the node is made transparent. A node that is hidden,
     * covered or outside the window changes none.
     */
    private static long coloursDrawnBy(Node node) {
        int[] with = pixels(windowOf(node));
        double opacity = node.getOpacity();
        node.setOpacity(0);
        int[] without = pixels(windowOf(node));
        node.setOpacity(opacity);
        return IntStream.range(0, with.length)
                .filter(i -> with[i] != without[i])
                .map(i -> with[i])
                .distinct()
                .count();
    }

    private static BufferedImage windowOf(Node node) {
        return SwingFXUtils.fromFXImage(node.getScene().snapshot(null), null);
    }

    private static int[] pixels(BufferedImage image) {
        return image.getRGB(0, 0, image.getWidth(), image.getHeight(), null, 0, image.getWidth());
    }
}
