package io.ticketing.app.console.kit;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.framework.junit5.Start;

@ExtendWith(UiRobot.class)
class MissingLettersTest {
    /** This key ends with a letter of the Tangsa script, which is from 2021 and in hardly any installed font. */
    private static final String KEY = "job:" + Character.toString(0x16A70);

    private static final String SHOWN = "job:\\u{16A70}";

    private final UiRobot robot = new UiRobot();
    private final VBox root = new VBox();

    @Start
    void start(Stage stage) {
        Fonts.load();
        MissingLetters.install();
        stage.setScene(new Scene(root, 300, 200));
        stage.show();
    }

    @Test
    void lettersThatTheBundledFontsHaveStayAsTheyAre() {
        assertThat(onFx(() -> MissingLetters.escaped("Größe:Жук:Ω → 1"))).isEqualTo("Größe:Жук:Ω → 1");
    }

    @Test
    void aLabelShowsTheEscapeWhenItIsAddedAndWhenItsTextChanges() {
        Label label = new Label(KEY);
        robot.interact(() -> root.getChildren().add(new VBox(label)));
        assertThat(label.getText()).isEqualTo(SHOWN);

        robot.interact(() -> label.setText(KEY + "2"));
        assertThat(label.getText()).isEqualTo(SHOWN + "2");
    }

    @Test
    void aTooltipShowsTheEscape() {
        Tooltip tooltip = onFx(() -> new Tooltip(KEY));
        robot.interact(() -> tooltip.show(root, 0, 0));
        assertThat(tooltip.getText()).isEqualTo(SHOWN);
        robot.interact(tooltip::hide);
    }

    @Test
    void aDrawingMeasuresAndCutsTheEscape() {
        DrawingBuilder builder = new DrawingBuilder(100, 20, 10, MissingLetters::escaped);
        robot.interact(() -> builder.text(0, 10, KEY, ThemeColour.TEXT, 50));

        assertThat(builder.truncatedTextAt(5, 10)).hasValue(SHOWN);
    }

    @Test
    void theTextForAnInputFieldStillMeansTheKey() {
        Key key = Key.of("a\\b:" + KEY);
        String field = onFx(() -> MissingLetters.forField(key));

        assertThat(field).endsWith(SHOWN);
        assertThat(KeyText.ofField(field)).isEqualTo(key.text());
    }
}
