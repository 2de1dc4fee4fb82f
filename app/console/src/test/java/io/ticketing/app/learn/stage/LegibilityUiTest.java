package io.ticketing.app.learn.stage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.kit.Fonts;
import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.DrawingElement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.framework.junit5.Start;

/** Measures the texts of the stage and the sequence diagram in the console's real font. */
@ExtendWith(UiRobot.class)
class LegibilityUiTest {
    private final UiRobot robot = new UiRobot();
    private final Locale before = Locale.getDefault();
    private final Set<String> faults = new HashSet<>();
    private final Map<DrawingElement.CentredText, Area> measured = new HashMap<>();

    @Start
    void loadFonts(Stage unused) {
        Fonts.load();
    }

    @AfterEach
    void restoreLanguage() {
        Locale.setDefault(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "de"})
    void noTextOfALessonIsCutCoveredOrTiny(Locale language) {
        Locale.setDefault(language);
        for (Scenario lesson : ScenarioFiles.lessons()) {
            List<Playhead> play = Plays.of(lesson);
            robot.interact(() -> play.forEach(end -> checkStep(lesson.name(), end)));
        }
        assertThat(faults).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"16, 1", "16, 8", "16, 40", "7, 3"})
    void noTextOfACrowdIsCutOrCovered(int clients, int keys) {
        robot.interact(() -> check("crowd", Plays.stage(Plays.crowd(clients, keys), 780, 455), 9));
        assertThat(faults).isEmpty();
    }

    @Test
    void noTextOfAScenarioOfTheSpecificationIsCutOrCovered() {
        for (Scenario scenario : ScenarioFiles.ofSpecification()) {
            List<Playhead> play = Plays.of(scenario);
            robot.interact(() -> play.forEach(end -> {
                check(scenario.name(), Plays.stage(end, 780, 455), 9);
                check(scenario.name(), Plays.sequence(end, 19), 9);
            }));
        }
        assertThat(faults).isEmpty();
    }

    private void checkStep(String lesson, Playhead end) {
        for (int half = 0; half <= 2 * end.progress(); half++) {
            check(lesson + " on a projector", Plays.stage(Plays.at(end, half / 2.0), 780, 455), 16);
        }
        check(lesson + " on a phone", Plays.stage(end, 390, 480), 10);
        check(lesson + " as a sequence", Plays.sequence(end, 19), 12);
        assertThat(Narrator.scene(end.scene()) + Narrator.step(end.lastStep())).endsWith(".");
    }

    private void check(String where, Drawing drawing, double minSize) {
        List<DrawingElement.CentredText> earlier = new ArrayList<>();
        for (DrawingElement.CentredText text : Plays.texts(drawing)) {
            Area area = areaOf(text);
            if (text.text().contains("…")
                    || area.left() < 0
                    || area.top() < 0
                    || area.right() > drawing.width()
                    || area.bottom() > drawing.height()) {
                faults.add("%s: '%s' is cut".formatted(where, text.text()));
            }
            if (text.size() < minSize) {
                faults.add("%s: '%s' has size %.1f".formatted(where, text.text(), text.size()));
            }
            earlier.stream()
                    .filter(other -> areaOf(other).overlaps(area))
                    .forEach(other -> faults.add("%s: '%s' covers '%s'".formatted(where, text.text(), other.text())));
            earlier.add(text);
        }
        assertThat(earlier).as("the texts of %s", where).isNotEmpty();
    }

    private Area areaOf(DrawingElement.CentredText text) {
        return measured.computeIfAbsent(text, _ -> {
            Text real = new Text(text.text());
            real.setFont(Fonts.sans(text.size(), text.isBold()));
            return Area.around(
                    new Point(text.x(), text.y()), real.getLayoutBounds().getWidth(), text.size());
        });
    }
}
