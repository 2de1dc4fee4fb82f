package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Links;
import io.ticketing.app.operations.analysis.client.ClientScope;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.client.SubjectNames;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;

/** Leads from a host to its service and the name of its token, and from those to their hosts. Use it only on the JavaFX thread. */
final class RelatedClients extends FlowPane {
    private static final int MAX_LINKS = 12;

    private final Texts texts = Texts.forPackageOf(RelatedClients.class);
    private final NameLookup lookup;
    private final Label title = Labels.uncut("", "muted");
    private final Label more = Labels.uncut("", "muted");
    private List<? extends Subject> shown = List.of();

    RelatedClients(NameLookup lookup) {
        this.lookup = lookup;
        setId("client-related");
        managedProperty().bind(visibleProperty());
        setVisible(false);
    }

    void show(Subject.OfClient client, List<String> hosts) {
        boolean isHost = client instanceof Subject.OfAddress;
        List<? extends Subject> all = isHost
                ? Stream.concat(Stream.of(client.text()), hosts.stream())
                        .flatMap(host -> ClientScope.namesOf(host, lookup))
                        .distinct()
                        .map(Subject.OfName::new)
                        .toList()
                : hosts.stream().map(Subject.OfAddress::new).toList();
        title.setText(texts.text(isHost ? "client.partof" : "client.hosts"));
        more.setText(
                all.size() > MAX_LINKS ? texts.text("client.hosts.more", Formats.count(all.size() - MAX_LINKS)) : "");
        setVisible(!all.isEmpty());
        if (!all.equals(shown)) {
            shown = all;
            getChildren().setAll(title);
            all.stream()
                    .limit(MAX_LINKS)
                    .forEach(other -> getChildren().add(Links.to(SubjectNames.name(other, lookup), () -> other)));
            getChildren().add(more);
        }
    }
}
