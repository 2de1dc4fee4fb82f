package io.ticketing.installer;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds the icon files of Windows and macOS, which each contain PNG images of several sizes. */
final class IconFiles {
    private static final List<Integer> WINDOWS_SIZES = List.of(16, 24, 32, 48, 64, 128, 256);
    private static final int WINDOWS_HEADER = 6;
    private static final int WINDOWS_ENTRY = 16;
    private static final short BITS_PER_PIXEL = 32;
    private static final int MAC_HEADER = 8;

    private IconFiles() {}

    /**
     * Builds an .ico file: a table with the size, length and offset of each image, followed by the images. The format
     * writes a size of 256 as 0.
     */
    static byte[] windows(IconImages images) {
        List<byte[]> pngs = WINDOWS_SIZES.stream().map(images::png).toList();
        int offset = WINDOWS_HEADER + WINDOWS_ENTRY * pngs.size();
        ByteBuffer file = ByteBuffer.allocate(offset + lengthOf(pngs)).order(ByteOrder.LITTLE_ENDIAN);
        file.putShort((short) 0).putShort((short) 1).putShort((short) pngs.size());
        for (int i = 0; i < pngs.size(); i++) {
            byte side = (byte) (int) WINDOWS_SIZES.get(i);
            file.put(side).put(side).putShort((short) 0).putShort((short) 1).putShort(BITS_PER_PIXEL);
            file.putInt(pngs.get(i).length).putInt(offset);
            offset += pngs.get(i).length;
        }
        pngs.forEach(file::put);
        return file.array();
    }

    /**
     * Builds an .icns file, in which each image follows its type and length. The types ic11 to ic14 are for Retina
     * screens.
     */
    static byte[] mac(IconImages images) {
        Map<String, byte[]> pngs = new LinkedHashMap<>();
        pngs.put("icp4", images.png(16));
        pngs.put("icp5", images.png(32));
        pngs.put("ic07", images.png(128));
        pngs.put("ic08", images.png(256));
        pngs.put("ic09", images.png(512));
        pngs.put("ic11", images.png(32));
        pngs.put("ic12", images.png(64));
        pngs.put("ic13", images.png(256));
        pngs.put("ic14", images.png(512));
        int length = MAC_HEADER + MAC_HEADER * pngs.size() + lengthOf(pngs.values());
        ByteBuffer file = ByteBuffer.allocate(length);
        file.put(type("icns")).putInt(length);
        pngs.forEach((type, png) ->
                file.put(type(type)).putInt(MAC_HEADER + png.length).put(png));
        return file.array();
    }

    private static byte[] type(String name) {
        return name.getBytes(StandardCharsets.US_ASCII);
    }

    private static int lengthOf(Iterable<byte[]> pngs) {
        int length = 0;
        for (byte[] png : pngs) {
            length += png.length;
        }
        return length;
    }
}
