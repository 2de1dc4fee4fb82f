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

    private final Path directory;
    private final BufferedImage largest;

    IconImages(Path directory) throws IOException {
        this.directory = directory;
        largest = ImageIO.read(fileOfSize(LARGEST).toFile());
    }

    byte[] png(int size) {
        try {
            return Files.exists(fileOfSize(size)) ? Files.readAllBytes(fileOfSize(size)) : scaled(size);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    Path svg() {
        return directory.resolve("ticketing.svg");
    }

    private Path fileOfSize(int size) {
        return directory.resolve("ticketing-" + size + ".png");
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
