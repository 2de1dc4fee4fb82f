package io.ticketing.app.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SketchTest {
    @Test
    void aTextThatIsCutIsKnownWholeAtItsPlace() {
        Sketch sketch = new Sketch(200, 100, 10);
        sketch.text(10, 20, "settlement/customer-1002", Ink.TEXT, 60);
        sketch.text(10, 40, "short", Ink.TEXT, 60);

        assertThat(sketch.cutTextAt(30, 22)).contains("settlement/customer-1002");
        assertThat(sketch.cutTextAt(90, 22)).isEmpty();
        assertThat(sketch.cutTextAt(20, 40)).isEmpty();
    }
}
