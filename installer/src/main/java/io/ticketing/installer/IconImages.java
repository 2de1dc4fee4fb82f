package io.ticketing.installer;

import java.awt.Graphics2D;
import java.awt.Image;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.imageio.ImageIO;

/**
 * Provides the program's icon as a PNG of any size. It uses the icon file of that size if there is one, and otherwise
 * scales the largest down.
 */
final class IconImages {
    private static final int LARGEST = 512;

    private final Path folder;
    private final BufferedImage largest;

    IconImages(Path folder) throws IOException {
        this.folder = folder;
        largest = ImageIO.read(drawn(LARGEST).toFile());
    }

    byte[] png(int size) {
        try {
            return Files.exists(drawn(size)) ? Files.readAllBytes(drawn(size)) : scaled(size);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    Path svg() {
        return folder.resolve("ticketing.svg");
    }

    private Path drawn(int size) {
        return folder.resolve("ticketing-" + size + ".png");
    }

    private byte[] scaled(int size) throws IOException {
        BufferedImage small = new BufferedImage(size, size, BufferedImage.TYPE_INT_ARGB);
        Graphics2D g = small.createGraphics();
        g.drawImage(largest.getScaledInstance(size, size, Image.SCALE_AREA_AVERAGING), 0, 0, null);
        g.dispose();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ImageIO.write(small, "png", bytes);
        return bytes.toByteArray();
    }
}
