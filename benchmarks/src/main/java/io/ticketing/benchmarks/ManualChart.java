package io.ticketing.benchmarks;

import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.Svg;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Saves charts in the colours of the manual. */
public final class ManualChart {
    private static final Map<ThemeColour, String> COLOURS = Map.of(
            ThemeColour.SURFACE,
            "#ffffff",
            ThemeColour.TEXT,
            "#1c2128",
            ThemeColour.MUTED,
            "#57606a",
            ThemeColour.TRACK,
            "#d8dee4",
            ThemeColour.ACCENT,
            "#0b62c4",
            ThemeColour.ALARM,
            "#c62828");

    private ManualChart() {}

    public static void save(Drawing chart, Path svgFile) throws IOException {
        Files.writeString(svgFile, new Svg(COLOURS).element(chart));
    }
}
