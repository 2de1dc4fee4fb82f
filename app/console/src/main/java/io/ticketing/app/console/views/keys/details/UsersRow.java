package io.ticketing.app.console.views.keys.details;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.control.Label;

/** Names the hosts that use the key, as links. It takes no space without any. */
final class UsersRow extends Toolbar {
    private static final int MAX_HOSTS = 8;

    private final Texts texts;
    private final NameLookup lookup;
    private final List<HostLink> links = Stream.generate(() -> new HostLink(Labels.CUT_IN_MIDDLE))
            .limit(MAX_HOSTS)
            .toList();
    private final Label rest = Labels.uncut("", "muted");

    UsersRow(Texts texts, NameLookup lookup) {
        this.texts = texts;
        this.lookup = lookup;
        setId("details-users");
        getStyleClass().setAll("named-value");
        getChildren().add(Labels.of(texts.text("users"), "fact-name"));
        links.forEach(link -> getChildren().add(link.node()));
        getChildren().add(rest);
        rest.managedProperty().bind(rest.textProperty().isNotEmpty());
        managedProperty().bind(visibleProperty());
        setVisible(false);
    }

    void show(List<String> hosts) {
        for (int index = 0; index < MAX_HOSTS; index++) {
            String host = index < hosts.size() ? hosts.get(index) : "";
            links.get(index).show(host.isEmpty() ? "" : lookup.client(host), host);
        }
        rest.setText(hosts.size() > MAX_HOSTS ? texts.text("queue.more", Formats.count(hosts.size() - MAX_HOSTS)) : "");
        setVisible(!hosts.isEmpty());
    }
}
