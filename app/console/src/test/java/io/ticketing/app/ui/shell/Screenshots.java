package io.ticketing.app.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import javafx.embed.swing.SwingFXUtils;
import javafx.scene.Node;
import javax.imageio.ImageIO;
import org.testfx.util.WaitForAsyncUtils;

/** Pictures of windows, in target/screenshots. */
final class Screenshots {
    private static final Path FOLDER = Path.of("target", "screenshots");
    private static final int ENOUGH_COLOURS = 21;

    private Screenshots() {}

    /** Of the window that this is in; one that is one colour only is a view that did not draw. */
    static void take(String name, Node node) throws Exception {
        WaitForAsyncUtils.waitForFxEvents(10);
        BufferedImage image = WaitForAsyncUtils.asyncFx(
                        () -> SwingFXUtils.fromFXImage(node.getScene().snapshot(null), null))
                .get();
        assertThat(colours(image)).as("colours in " + name).isEqualTo(ENOUGH_COLOURS);
        save(name, image);
    }

    private static long colours(BufferedImage image) {
        return Arrays.stream(image.getRGB(0, 0, image.getWidth(), image.getHeight(), null, 0, image.getWidth()))
                .distinct()
                .limit(ENOUGH_COLOURS)
                .count();
    }

    private static void save(String name, BufferedImage image) throws IOException {
        Files.createDirectories(FOLDER);
        ImageIO.write(image, "png", FOLDER.resolve(name + ".png").toFile());
    }
}
