package io.ticketing.app.export;

import io.ticketing.app.drawing.Drawing;
import io.ticketing.app.drawing.Ink;
import io.ticketing.app.drawing.Svg;
import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.ProblemException;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import javax.imageio.ImageIO;

/** A picture to be written. Immutable. */
public sealed interface Picture {
    /** Writes its file. */
    void writeTo(OutputStream out) throws IOException;

    /** Marks that stay sharp at every size; with the colours of all inks. */
    record Vector(Drawing drawing, Map<Ink, String> colours) implements Picture {
        @Override
        public void writeTo(OutputStream out) throws IOException {
            Writer text = new OutputStreamWriter(out, StandardCharsets.UTF_8);
            new Svg(colours).write(drawing, text);
            text.flush();
        }
    }

    /**
     * Pixels.
     *
     * @param argb row by row, a byte each for opacity, red, green and blue; nobody changes them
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
