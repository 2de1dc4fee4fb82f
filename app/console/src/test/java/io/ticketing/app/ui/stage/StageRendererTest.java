package io.ticketing.app.ui.stage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drawing.DrawingBuilder;
import io.ticketing.app.drawing.DrawingElement;
import io.ticketing.app.drawing.ThemeColour;
import io.ticketing.app.scenario.Scenario;
import io.ticketing.app.scenario.read.ScenarioFiles;
import io.ticketing.app.scenario.run.ScenarioRun;
import io.ticketing.app.scenario.run.StepReport;
import io.ticketing.app.scene.ScenarioKey;
import io.ticketing.app.teaching.StageState;
import io.ticketing.app.teaching.StoryStage;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StageRendererTest {
    private static List<DrawingElement> drawn(StageState state) {
        DrawingBuilder builder = new DrawingBuilder(960, 450, 11);
        StageRenderer.draw(builder, state);
        return builder.build().elements();
    }

    private static List<DrawingElement> endOf(int number) {
        Scenario lesson = ScenarioFiles.lessons().get(number - 1);
        return drawn(StoryStage.after(lesson, ScenarioRun.reportsOf(lesson)));
    }

    private static List<String> texts(List<DrawingElement> marks, ThemeColour colour) {
        return marks.stream()
                .flatMap(element -> element instanceof DrawingElement.CentredText text && text.colour() == colour
                        ? Stream.of(text.text())
                        : Stream.empty())
                .toList();
    }

    @Test
    void aStaleWriteIsRedWhetherItIsRefusedOrDoesHarm() {
        assertThat(texts(endOf(8), ThemeColour.ALARM)).containsExactly("rejected: 1 < 2");
        assertThat(texts(endOf(8), ThemeColour.EXPIRED)).containsExactly("old token 1");
        assertThat(texts(endOf(7), ThemeColour.ALARM)).containsExactly("overwritten!");
    }

    @Test
    void theRingIsTheShareOfTheLeaseThatIsLeft() {
        assertThat(texts(endOf(3), ThemeColour.HELD)).containsExactly("1", "lease: 22 s left");
        assertThat(endOf(3))
                .anyMatch(element ->
                        element instanceof DrawingElement.Sector ring && Math.abs(ring.extent() - 22.0 / 30) < 1e-9);
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "de"})
    void noLessonLabelIsTooSmallOrTruncatedWhenControlsAreTwiceTheirSize(Locale language) {
        DrawingBuilder builder = new DrawingBuilder(755, 370, 11);
        Locale before = Locale.getDefault();
        Locale.setDefault(language);
        try {
            for (Scenario lesson : ScenarioFiles.lessons()) {
                List<StepReport> steps = ScenarioRun.reportsOf(lesson);
                for (int done = 0; done <= steps.size(); done++) {
                    StageRenderer.draw(builder, StoryStage.after(lesson, steps.subList(0, done)));
                }
            }
        } finally {
            Locale.setDefault(before);
        }

        assertThat(builder.build().elements())
                .filteredOn(DrawingElement.CentredText.class::isInstance)
                .map(DrawingElement.CentredText.class::cast)
                .isNotEmpty()
                .allMatch(label -> label.size() >= 22 && !label.text().endsWith("…"));
    }

    @Test
    void aQueueTooLongToListIsCounted() {
        ScenarioKey key = ScenarioKey.unheld(io.ticketing.protocol.Key.of("printer"), Collections.nCopies(200, "ada"));
        assertThat(drawn(new StageState(0, key, List.of(), List.of(), Optional.empty())))
                .hasSizeLessThan(100)
                .last()
                .isInstanceOfSatisfying(DrawingElement.Text.class, rest -> assertThat(rest.text())
                        .isEqualTo("+161"));
    }
}
