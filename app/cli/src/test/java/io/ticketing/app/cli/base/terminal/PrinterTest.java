package io.ticketing.app.cli.base.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PrinterTest {
    private final StringWriter written = new StringWriter();
    private final Printer printer = new Printer(new PrintWriter(written), true);

    @Test
    void anEmptyListIsADocumentToo() {
        printer.list(Stream.empty());

        assertThat(written.toString().lines()).containsExactly("[]");
    }

    @Test
    void theFirstElementsOfAListAreWrittenBeforeItsLastAreMade() {
        printer.list(Stream.of("a", "b", "c")
                .map(name -> name.equals("c") ? written.toString().contains("a") : name));

        assertThat(written.toString().lines()).containsExactly("[\"a\",\"b\",true]");
    }
}
