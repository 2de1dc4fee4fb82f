package io.ticketing.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

class IconFilesTest {
    private static final Path ICONS = Path.of("../resources/icons");
    private static final int BYTES_OF_TYPE = 4;

    private final List<Integer> sizes = new ArrayList<>();
    private final IconImages images;

    IconFilesTest() throws IOException {
        images = new IconImages(ICONS);
    }

    private static int width(byte[] png) throws IOException {
        return ImageIO.read(new ByteArrayInputStream(png)).getWidth();
    }

    @Test
    void everySizeIsAvailable() throws Exception {
        for (int size : List.of(16, 22, 96, 192, 512)) {
            assertThat(width(images.png(size))).isEqualTo(size);
        }
    }

    @Test
    void aScaledIconKeepsItsRoundCornersAndYellowCentre() throws Exception {
        var image = ImageIO.read(new ByteArrayInputStream(images.png(96)));
        assertThat(image.getRGB(0, 0) >>> 24).isZero();
        assertThat(image.getRGB(70, 70) & 0xff0000).isGreaterThan(0xe00000);
    }

    @Test
    void theWindowsIconTablePointsToItsImages() throws Exception {
        byte[] file = IconFiles.windows(images);
        ByteBuffer head = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
        int count = head.getShort(4);
        for (int i = 0; i < count; i++) {
            int length = head.getInt(6 + 16 * i + 8);
            int offset = head.getInt(6 + 16 * i + 12);
            sizes.add(width(Arrays.copyOfRange(file, offset, offset + length)));
            assertThat(file[6 + 16 * i]).isEqualTo((byte) (int) sizes.getLast());
        }
        assertThat(sizes).containsExactly(16, 24, 32, 48, 64, 128, 256);
    }

    @Test
    void theMacIconHasItsDeclaredLengthAndAllImages() throws Exception {
        byte[] file = IconFiles.mac(images);
        ByteBuffer chunks = ByteBuffer.wrap(file);
        assertThat(type(chunks)).isEqualTo("icns");
        assertThat(chunks.getInt()).isEqualTo(file.length);
        while (chunks.hasRemaining()) {
            assertThat(type(chunks)).matches("ic(p|[01]).");
            byte[] png = new byte[chunks.getInt() - 2 * BYTES_OF_TYPE];
            chunks.get(png);
            sizes.add(width(png));
        }
        assertThat(sizes).containsExactly(16, 32, 128, 256, 512, 32, 64, 256, 512);
    }

    private static String type(ByteBuffer from) {
        byte[] type = new byte[BYTES_OF_TYPE];
        from.get(type);
        return new String(type, StandardCharsets.US_ASCII);
    }
}
