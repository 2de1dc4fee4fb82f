package io.ticketing.app.operations.output.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DrawingBuilderTest {
    @Test
    void theFullTextOfATruncatedTextIsFoundByPosition() {
        DrawingBuilder builder = new DrawingBuilder(200, 100, 10);
        builder.text(10, 20, "settlement/customer-1002", ThemeColour.TEXT, 60);
        builder.text(10, 40, "short", ThemeColour.TEXT, 60);

        assertThat(builder.truncatedTextAt(30, 22)).contains("settlement/customer-1002");
        assertThat(builder.truncatedTextAt(90, 22)).isEmpty();
        assertThat(builder.truncatedTextAt(20, 40)).isEmpty();
    }
}
