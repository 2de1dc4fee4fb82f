package io.ticketing.app.console.views.learn.classroom;

import io.nayuki.qrcodegen.QrCode;
import javafx.beans.value.ObservableValue;
import javafx.scene.AccessibleRole;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;

/**
 * Shows a text as a QR code that is as large as the pane allows. The code is black on white in every theme, because some
 * cameras cannot read an inverted one. Use it only on the JavaFX thread.
 */
final class QrCodePane extends Region {
    private static final int QUIET_ZONE_MODULES = 4;

    private final Canvas canvas = new Canvas();

    private QrCode code = encode("");

    QrCodePane(ObservableValue<String> text) {
        setId("class-qr");
        setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        canvas.setManaged(false);
        getChildren().add(canvas);
        text.addListener((_, _, changed) -> {
            code = encode(changed);
            requestLayout();
        });
    }

    /** The lowest error correction gives the largest modules, which can be scanned from the farthest seat. */
    private static QrCode encode(String text) {
        return QrCode.encodeText(text, QrCode.Ecc.LOW);
    }

    @Override
    protected void layoutChildren() {
        int modules = code.size + 2 * QUIET_ZONE_MODULES;
        double pixels = Math.floor(Math.min(getWidth(), getHeight()) / modules);
        canvas.setWidth(modules * pixels);
        canvas.setHeight(modules * pixels);
        canvas.relocate(Math.floor((getWidth() - canvas.getWidth()) / 2), 0);
        GraphicsContext graphics = canvas.getGraphicsContext2D();
        graphics.setFill(Color.WHITE);
        graphics.fillRect(0, 0, canvas.getWidth(), canvas.getHeight());
        graphics.setFill(Color.BLACK);
        for (int y = 0; y < modules; y++) {
            for (int x = 0; x < modules; x++) {
                if (code.getModule(x - QUIET_ZONE_MODULES, y - QUIET_ZONE_MODULES)) {
                    graphics.fillRect(x * pixels, y * pixels, pixels, pixels);
                }
            }
        }
    }
}
