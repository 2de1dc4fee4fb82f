package io.ticketing.app.console.views.keys.details;

import io.ticketing.app.console.kit.Links;
import io.ticketing.app.operations.analysis.client.Subject;
import javafx.scene.control.Hyperlink;

/** Names a client, and leads to the details of its host. Use it only on the JavaFX thread. */
final class HostLink {
    private final Hyperlink link;
    private String host = "";

    HostLink(String... styleClasses) {
        link = Links.to("", () -> new Subject.OfAddress(host));
        link.getStyleClass().addAll(styleClasses);
        link.managedProperty().bind(link.visibleProperty());
    }

    Hyperlink node() {
        return link;
    }

    /** Shows a client. Without a host, the name leads nowhere. */
    void show(String name, String nextHost) {
        host = nextHost;
        link.setText(name);
        link.setVisible(!name.isEmpty());
        link.setDisable(host.isEmpty());
    }
}
