package io.ticketing.app.learn.stage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.DrawingElement;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SequenceRendererTest {
    private final List<Playhead> play = Plays.of(Plays.lesson("one-holder"));

    @Test
    void theDiagramGrowsAsTheMessagesTravel() {
        assertThat(Plays.words(Plays.sequence(Plays.at(play.get(2), 0.5), 15)))
                .containsExactly("ada", "server", "ben", "acquire printer", "granted, token 1", "acquire printer");
        assertThat(Plays.words(Plays.sequence(play.get(2), 15))).endsWith("acquire printer", "timed out");
    }

    @Test
    void aDelayedWriteDoesNotHangOnTheLifelineOfTheServerThatItPasses() {
        Drawing diagram = Plays.sequence(Plays.of(Plays.lesson("delayed-write")).getLast(), 15);
        double serverX =
                Plays.texts(diagram).get(Plays.words(diagram).indexOf("server")).x();

        assertThat(diagram.elements())
                .filteredOn(
                        element -> element instanceof DrawingElement.Line line && line.colour() == ThemeColour.WAITING)
                .map(DrawingElement.Line.class::cast)
                .isNotEmpty()
                .allMatch(line -> Math.abs(line.toX() - serverX) > 20);
    }

    @Test
    void aLifelineThickensOnlyInTheRowOfItsOwnGrant() {
        assertThat(SequenceRow.upTo(Plays.crowd(4, 2)))
                .filteredOn(row -> row.isLatest() && !row.travels().isEmpty())
                .map(row -> row.after().clients().stream()
                        .filter(client -> !client.grants().isEmpty())
                        .count())
                .containsExactly(3L, 4L);
    }

    @ParameterizedTest
    @CsvSource({"0, timed out", "2, 'granted, token 1'"})
    void aLowDiagramKeepsItsHeadingAndScrollsBackFromTheNewestRow(int rowsBack, String lastRow) {
        DrawingBuilder builder = new DrawingBuilder(390, SequenceRenderer.height(play.get(1), 15), 15);
        SequenceRenderer.draw(builder, play.get(2), 15, rowsBack);

        assertThat(Plays.words(builder.build())).containsExactly("ada", "server", "ben", "acquire printer", lastRow);
    }
}
