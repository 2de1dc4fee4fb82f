package io.ticketing.app.export;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** As what a chart is written. */
public enum PictureFormat {
    /** Sharp at every size. */
    SVG("svg"),
    /** For whatever cannot read the other. */
    PNG("png");

    private final String extension;

    PictureFormat(String extension) {
        this.extension = extension;
    }

    /** What a file's name ends with, without the dot. */
    public String extension() {
        return extension;
    }

    /** Of a file with this name, if that says. */
    public static Optional<PictureFormat> of(String file) {
        return Arrays.stream(values())
                .filter(format -> file.toLowerCase(Locale.ROOT).endsWith("." + format.extension))
                .findFirst();
    }
}
