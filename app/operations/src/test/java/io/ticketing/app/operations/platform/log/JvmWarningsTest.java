package io.ticketing.app.operations.platform.log;

import static org.assertj.core.api.Assertions.assertThat;

import javax.management.JMException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JvmWarningsTest {
    @AfterEach
    void restore() throws JMException {
        JvmWarnings.configureLog("output=#0", "what=all=warning");
    }

    @Test
    void theJvmWritesNothingToStandardOutput() throws JMException {
        JvmWarnings.turnOff();

        assertThat(JvmWarnings.configureLog("list")).contains("#0: stdout all=off ");
    }

    @Test
    void aLogThatTheUserAskedForStays() throws JMException {
        JvmWarnings.configureLog("output=#0", "what=attach=info");

        JvmWarnings.turnOff();

        assertThat(JvmWarnings.configureLog("list")).containsPattern("#0: stdout \\S*attach\\S*=info");
    }
}
