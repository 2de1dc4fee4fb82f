package io.ticketing.installer;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Adds the Unix file type to the entries of a zip file. Java writes permissions without the type, and some unzip
 * programs then ignore the permissions. The offsets are from PKWARE's APPNOTE, sections 4.3.12 and 4.3.16.
 */
final class ZipFileTypes {
    private static final int DIRECTORY_OFFSET_FROM_END = 6;
    private static final int HEADER_SIGNATURE = 0x02014b50;
    private static final int HEADER_BYTES = 46;
    private static final int NAME_LENGTH = 28;
    private static final int EXTRA_LENGTH = 30;
    private static final int MODE = 40;
    private static final int REGULAR_FILE = 0x8000;

    private ZipFileTypes() {}

    /**
     * Marks each entry that has permissions as a regular file. It modifies the array, and works only for a zip file
     * without comments.
     */
    static byte[] markRegularFiles(byte[] zip) {
        ByteBuffer bytes = ByteBuffer.wrap(zip).order(ByteOrder.LITTLE_ENDIAN);
        int header = bytes.getInt(zip.length - DIRECTORY_OFFSET_FROM_END);
        while (bytes.getInt(header) == HEADER_SIGNATURE) {
            char mode = bytes.getChar(header + MODE);
            if (mode != 0) {
                bytes.putChar(header + MODE, (char) (mode | REGULAR_FILE));
            }
            header += HEADER_BYTES + bytes.getChar(header + NAME_LENGTH) + bytes.getChar(header + EXTRA_LENGTH);
        }
        return zip;
    }
}
