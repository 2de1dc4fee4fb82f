package io.ticketing.app.ui.drill;

import io.ticketing.app.drawing.Drawing;
import io.ticketing.app.ui.kit.Charts;
import io.ticketing.app.ui.kit.DrawingPane;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import java.util.Locale;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.VBox;

/** Grants over time, one bar for each tenth of a second, and lines where something happened. */
final class StripPane extends VBox {
    private static final double HEIGHT = 146;

    private final Texts texts;
    private final DrawingPane chart = new DrawingPane(sketch -> artist().draw(sketch));
    private final Label reading = Labels.of("", "hint");
    private GrantStrip strip = GrantStrip.EMPTY;
    private int readAt;

    StripPane(Texts texts) {
        super(2);
        this.texts = texts;
        setId("drill-strip");
        chart.getStyleClass().add("drill-chart");
        chart.setMinHeight(HEIGHT);
        chart.setPrefHeight(HEIGHT);
        chart.setMinWidth(0);
        chart.setOnMouseMoved(event -> read((int) (event.getX() / step())));
        chart.setOnMouseExited(_ -> help());
        chart.setFocusTraversable(true);
        chart.setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        chart.accessibleTextProperty().bind(reading.textProperty());
        chart.setOnKeyPressed(this::keyPressed);
        reading.setId("drill-reading");
        getChildren().addAll(chart, reading);
        Retranslation.whenDone(this, () -> {
            chart.draw();
            help();
        });
    }

    void show(GrantStrip next) {
        if (!next.equals(strip)) {
            strip = next;
            chart.draw();
            help();
        }
    }

    private void help() {
        reading.setText(texts.text("strip.help", Formats.count(strip.most())));
    }

    private void read(int tenth) {
        if (tenth >= 0 && tenth < strip.grants().size()) {
            readAt = tenth;
            String seconds = String.format(Locale.getDefault(), "%.1f", tenth / 10.0);
            reading.setText(texts.text(
                    "strip.value", seconds, Formats.count(strip.grants().get(tenth))));
        }
    }

    private void keyPressed(KeyEvent event) {
        if (event.getCode() == KeyCode.LEFT || event.getCode() == KeyCode.RIGHT) {
            int next = readAt + (event.getCode() == KeyCode.LEFT ? -1 : 1);
            read(Math.clamp(next, 0, Math.max(0, strip.grants().size() - 1)));
            event.consume();
        }
    }

    private double step() {
        return artist().step(chart.getWidth());
    }

    private StripArtist artist() {
        return new StripArtist(texts, strip);
    }

    /** As it is exported. */
    Drawing drawing(long wallMillis) {
        return Charts.at(texts.text("strip.title"), wallMillis, Charts.WIDTH, 2 * HEIGHT, artist()::draw);
    }
}
