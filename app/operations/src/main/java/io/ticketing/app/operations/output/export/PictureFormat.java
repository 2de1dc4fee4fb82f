package io.ticketing.app.operations.output.export;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The file format of an exported chart. */
public enum PictureFormat {
    /** A vector format, which stays sharp at every size. */
    SVG("svg"),
    /** A bitmap format, for programs that cannot read SVG. */
    PNG("png");

    private final String extension;

    PictureFormat(String extension) {
        this.extension = extension;
    }

    /** Returns the file extension, without the dot. */
    public String extension() {
        return extension;
    }

    /** Returns the format that the file name's extension indicates, if any. */
    public static Optional<PictureFormat> of(String file) {
        return Arrays.stream(values())
                .filter(format -> file.toLowerCase(Locale.ROOT).endsWith("." + format.extension))
                .findFirst();
    }
}
