package io.ticketing.app.operations.platform.log;

import java.lang.management.ManagementFactory;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;
import org.slf4j.LoggerFactory;

/**
 * Turns off the warnings that the JVM itself writes to standard output. If that is a full pipe, one warning stops all
 * threads at the next garbage collection. {@code -Xlog:async} is no cure, because the JVM then waits when it exits.
 */
final class JvmWarnings {
    private static final Pattern ASKED_FOR = Pattern.compile("#0: stdout \\S*=(info|debug|trace)");

    private JvmWarnings() {}

    /** Turns the warnings off, unless the user has asked for the JVM's log on standard output. */
    static void turnOff() {
        try {
            if (!ASKED_FOR.matcher(configureLog("list")).find()) {
                var _ = configureLog("output=#0", "what=all=off");
            }
        } catch (JMException unsupported) {
            LoggerFactory.getLogger(JvmWarnings.class).debug("This JVM's log cannot be configured.", unsupported);
        }
    }

    /** Runs what {@code jcmd} calls {@code VM.log}, and returns its output. */
    static String configureLog(String... arguments) throws JMException {
        return String.valueOf(ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "vmLog",
                        new Object[] {arguments},
                        new String[] {String[].class.getName()}));
    }
}
