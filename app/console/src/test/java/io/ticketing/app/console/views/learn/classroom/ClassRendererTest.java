package io.ticketing.app.console.views.learn.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.learn.classroom.ClassState;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.DrawingElement;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClassRendererTest {
    /** This is the space in a window of 1280 by 800 pixels while the address is hidden. */
    private static final int WIDTH = 1_190;

    private static final int HEIGHT = 600;

    private static List<String> names(String name, int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> name + " (" + number + ")")
                .toList();
    }

    private static <T> List<T> drawn(Class<T> kind, int width, List<String> waiters, List<String> idle) {
        DrawingBuilder builder = new DrawingBuilder(width, HEIGHT, 11);
        ClassRenderer.draw(builder, new ClassState(Optional.empty(), waiters, idle));
        return builder.build().elements().stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"30, 0, 24", "13, 17, 24", "0, 30, 24", "200, 0, 12", "101, 99, 12"})
    void everyLearnerHasAPlaceAndCanBeToldApart(int waiting, int idle, double minSize) {
        assertThat(drawn(DrawingElement.Text.class, WIDTH, names("Maximiliane", waiting), names("Ben", idle)))
                .filteredOn(text -> text.text().endsWith(")"))
                .hasSize(waiting + idle)
                .allMatch(text -> text.size() >= minSize && text.y() < HEIGHT)
                .extracting(DrawingElement.Text::text)
                .doesNotHaveDuplicates();
    }

    @Test
    void onlyWaitersHaveNumbers() {
        assertThat(drawn(DrawingElement.CentredText.class, WIDTH, names("Ada", 2), names("Ben", 5)))
                .extracting(DrawingElement.CentredText::text)
                .containsExactly("The key \"printer\" is free.", "1", "2");
    }

    @Test
    void learnersWhoDoNotFitAreCounted() {
        List<String> texts = drawn(DrawingElement.Text.class, 400, names("Ada", 200), List.of()).stream()
                .map(DrawingElement.Text::text)
                .toList();
        long shown = texts.stream().filter(text -> text.startsWith("Ada")).count();
        assertThat(texts).contains("In the queue: 200", "and " + (200 - shown) + " more");
    }
}
