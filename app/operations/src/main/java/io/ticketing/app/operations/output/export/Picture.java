package io.ticketing.app.operations.output.export;

import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.Svg;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.ProblemException;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import javax.imageio.ImageIO;

/** A picture that can be written to a file. Instances are immutable. */
public sealed interface Picture {
    /** Writes the content of the picture's file. */
    void writeTo(OutputStream out) throws IOException;

    /** A vector picture, written as SVG. {@code colours} must have a colour for every {@link ThemeColour}. */
    record Vector(Drawing drawing, Map<ThemeColour, String> colours) implements Picture {
        @Override
        public void writeTo(OutputStream out) throws IOException {
            Writer text = new OutputStreamWriter(out, StandardCharsets.UTF_8);
            new Svg(colours).write(drawing, text);
            text.flush();
        }
    }

    /**
     * A bitmap, written as PNG.
     *
     * @param argb the pixels row by row, with one byte each for alpha, red, green and blue; the array must not be
     *     modified
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Pixels(int width, int height, int[] argb) implements Picture {
        @Override
        public void writeTo(OutputStream out) throws IOException {
            BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
            image.setRGB(0, 0, width, height, argb, 0, width);
            if (!ImageIO.write(image, "png", out)) {
                throw new ProblemException(AppProblem.of("export.png"));
            }
        }
    }
}
