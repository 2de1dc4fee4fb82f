package io.ticketing.app.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class UncaughtErrorHandlerTest {
    @Test
    void anErrorIsReportedInOneLineWithItsStackTrace() throws Exception {
        List<String> told = new ArrayList<>();
        Thread thread = new Thread(
                () -> {
                    throw new IllegalStateException("it broke");
                },
                "some-thread");
        thread.setUncaughtExceptionHandler(
                new UncaughtErrorHandler(() -> 0, (line, details) -> told.addAll(List.of(line, details))));
        thread.start();
        thread.join();

        assertThat(told).hasSize(2);
        assertThat(told.getFirst()).isEqualTo("IllegalStateException, it broke.");
        assertThat(told.getLast()).startsWith("thread some-thread\n").contains("at io.ticketing.app.console");
    }

    @Test
    void aRepeatedErrorIsReportedOnceInTenSeconds() {
        List<String> told = new ArrayList<>();
        long[] now = {0};
        UncaughtErrorHandler handler = new UncaughtErrorHandler(() -> now[0], (line, _) -> told.add(line));
        for (int frame = 0; frame < 60 * 15; frame++) {
            now[0] += 16_666_667L;
            handler.uncaughtException(Thread.currentThread(), new IllegalStateException("at every frame"));
        }
        assertThat(told).hasSize(2);
    }

    @Test
    void anErrorWithoutAMessageIsNamed() {
        List<String> told = new ArrayList<>();
        new UncaughtErrorHandler(() -> 0, (line, _) -> told.add(line))
                .uncaughtException(Thread.currentThread(), new StackOverflowError());
        assertThat(told).containsExactly("StackOverflowError.");
    }
}
