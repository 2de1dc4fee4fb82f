package io.ticketing.app.fx;

import java.net.URI;
import javafx.application.Application;
import javafx.stage.Stage;

/** The desktop's web browser. */
public final class Browser {
    private Browser() {}

    /** Opens a page, without waiting for it. */
    public static void open(URI page) {
        // Only an application hands out the host's services, but it need not be the one that runs.
        Application any = new Application() {
            @Override
            public void start(Stage stage) {}
        };
        Thread.ofVirtual().name("console-browser").start(() -> any.getHostServices()
                .showDocument(page.toASCIIString()));
    }
}
