package io.ticketing.app.log;

import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What JavaFX says of itself goes into our log, where it helps who looks for a fault, and not to the terminal of whoever
 * started the console.
 */
public final class ToolkitLog extends Handler {
    private static final Logger LOG = LoggerFactory.getLogger(ToolkitLog.class);
    /** Held, since a logger that nobody holds is forgotten with its handlers. */
    private static final java.util.logging.Logger JAVAFX = java.util.logging.Logger.getLogger("javafx");

    private ToolkitLog() {}

    /** From now on; once. */
    public static void begin() {
        if (JAVAFX.getUseParentHandlers()) {
            JAVAFX.setUseParentHandlers(false);
            JAVAFX.addHandler(new ToolkitLog());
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
