package io.ticketing.app.console.views.learn;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.learn.lessons.code.ClientLanguage;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import io.ticketing.app.learn.lessons.run.ScenarioRun;
import org.junit.jupiter.api.Test;

class StepCodeFormatterTest {
    private static String code(int lesson, int step) {
        return new StepCodeFormatter(ClientLanguage.PYTHON)
                .of(ScenarioRun.reportsOf(ScenarioFiles.lessons().get(lesson - 1))
                        .subList(0, step));
    }

    @Test
    void aProgramDoesNotSeeTheTokenOfALostReply() {
        assertThat(code(9, 2)).endsWith("# ada: no reply will come").doesNotContain("token");
    }

    @Test
    void aDelayedWriteGetsItsResultWhenItArrives() {
        assertThat(code(13, 3)).isEqualTo("value = read(\"balance\", ticket.token)\n# ada: value == 100");
        assertThat(code(13, 4)).isEqualTo("write(\"balance\", value + 10, ticket.token)\n# ada: the call waits");
        assertThat(code(13, 7)).isEqualTo("# ada: the resource rejects the token");
    }
}
