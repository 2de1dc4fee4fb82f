package io.ticketing.app.operations.platform.log;

import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Redirects JavaFX's own log messages from the terminal to this program's log, where they help with troubleshooting.
 */
public final class JavaFxLogBridge extends Handler {
    private static final Logger LOG = LoggerFactory.getLogger(JavaFxLogBridge.class);
    /** A strong reference to the logger. Without one, the logger and its handlers could be garbage-collected. */
    private static final java.util.logging.Logger JAVAFX = java.util.logging.Logger.getLogger("javafx");

    private JavaFxLogBridge() {}

    /** Installs the redirection. A second call has no effect. */
    public static void install() {
        if (JAVAFX.getUseParentHandlers()) {
            JAVAFX.setUseParentHandlers(false);
            JAVAFX.addHandler(new JavaFxLogBridge());
        }
    }

    @Override
    public void publish(LogRecord said) {
        if (said.getLevel().intValue() >= Level.SEVERE.intValue()) {
            LOG.error(said.getMessage(), said.getThrown());
        } else if (said.getLevel().intValue() >= Level.WARNING.intValue()) {
            LOG.info(said.getMessage(), said.getThrown());
        } else {
            LOG.debug(said.getMessage(), said.getThrown());
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
