package io.ticketing.app.ui.stage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drawing.Ink;
import io.ticketing.app.drawing.Mark;
import io.ticketing.app.drawing.Sketch;
import io.ticketing.app.scenario.Scenario;
import io.ticketing.app.scenario.ScenarioFiles;
import io.ticketing.app.scenario.ScenarioKey;
import io.ticketing.app.scenario.ScenarioRun;
import io.ticketing.app.scenario.StepReport;
import io.ticketing.app.teaching.ClassRoster;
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

class StageDrawingTest {
    private static List<Mark> drawn(StageState state) {
        Sketch sketch = new Sketch(960, 450, 11);
        StageDrawing.draw(sketch, state);
        return sketch.done().marks();
    }

    private static List<Mark> endOf(int number) {
        Scenario lesson = ScenarioFiles.lessons().get(number - 1);
        return drawn(StoryStage.after(lesson, ScenarioRun.reportsOf(lesson)));
    }

    private static List<String> texts(List<Mark> marks, Ink ink) {
        return marks.stream()
                .flatMap(mark -> mark instanceof Mark.CentredText text && text.ink() == ink
                        ? Stream.of(text.text())
                        : Stream.empty())
                .toList();
    }

    @Test
    void aStaleWriteIsRedWhetherItIsRefusedOrDoesHarm() {
        assertThat(texts(endOf(8), Ink.ALARM)).containsExactly("refused: 1 < 2");
        assertThat(texts(endOf(8), Ink.EXPIRED)).containsExactly("old token 1");
        assertThat(texts(endOf(7), Ink.ALARM)).containsExactly("overwritten!");
    }

    @Test
    void theRingIsTheShareOfTheLeaseThatIsLeft() {
        assertThat(texts(endOf(3), Ink.HELD)).containsExactly("1", "lease: 22 s left");
        assertThat(endOf(3))
                .anyMatch(mark -> mark instanceof Mark.Sector ring && Math.abs(ring.extent() - 22.0 / 30) < 1e-9);
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "de"})
    void noLabelOfAnyLessonIsSmallOrCutInWhatControlsAtTwiceTheirSizeLeave(Locale language) {
        Sketch sketch = new Sketch(755, 370, 11);
        Locale before = Locale.getDefault();
        Locale.setDefault(language);
        try {
            for (Scenario lesson : ScenarioFiles.lessons()) {
                List<StepReport> steps = ScenarioRun.reportsOf(lesson);
                for (int done = 0; done <= steps.size(); done++) {
                    StageDrawing.draw(sketch, StoryStage.after(lesson, steps.subList(0, done)));
                }
            }
        } finally {
            Locale.setDefault(before);
        }

        assertThat(sketch.done().marks())
                .filteredOn(Mark.CentredText.class::isInstance)
                .map(Mark.CentredText.class::cast)
                .isNotEmpty()
                .allMatch(label -> label.size() >= 22 && !label.text().endsWith("…"));
    }

    @Test
    void aQueueTooLongToListIsCounted() {
        ScenarioKey key = ScenarioKey.unheld(ClassRoster.KEY, Collections.nCopies(200, "ada"));
        assertThat(drawn(new StageState(0, key, List.of(), List.of(), Optional.empty())))
                .hasSizeLessThan(100)
                .last()
                .isInstanceOfSatisfying(
                        Mark.Text.class, rest -> assertThat(rest.text()).isEqualTo("+161"));
    }
}
