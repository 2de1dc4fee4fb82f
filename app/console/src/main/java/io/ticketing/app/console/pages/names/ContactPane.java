package io.ticketing.app.console.pages.names;

import io.ticketing.app.console.fx.Browser;
import io.ticketing.app.console.kit.CopyLabel;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Links;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/**
 * Shows whom to contact: the service, team, contact details and runbook. It takes no space while no service is known.
 * Use it only on the JavaFX thread.
 */
public final class ContactPane extends VBox {
    private final Texts texts = Texts.forPackageOf(ContactPane.class);
    private final NameLookup lookup;
    private final boolean isLinked;
    private List<Service> shown = List.of();

    public ContactPane(NameLookup lookup) {
        this(lookup, true);
    }

    /** Creates a pane for a dialog, from which no link can lead to a service's page. */
    public static ContactPane inDialog(NameLookup lookup) {
        return new ContactPane(lookup, false);
    }

    private ContactPane(NameLookup lookup, boolean isLinked) {
        this.isLinked = isLinked;
        this.lookup = lookup;
        getStyleClass().add("contact-pane");
        managedProperty().bind(visibleProperty());
        setVisible(false);
    }

    /**
     * Shows the service that a holder belongs to, and the service that the key belongs to if that differs. The holder's
     * address may be empty. This method is cheap enough to call many times per second.
     */
    public void show(String holderAddress, Key key) {
        List<Service> next = Stream.concat(
                        lookup.ofAddress(holderAddress).stream().filter(_ -> !lookup.isOwn(holderAddress)),
                        lookup.ofKey(key.text()).stream())
                .distinct()
                .toList();
        if (!next.equals(shown)) {
            shown = next;
            getChildren().setAll(next.stream().map(this::line).toList());
            setVisible(!next.isEmpty());
        }
    }

    private Node line(Service service) {
        Labeled name = isLinked
                ? Links.to(service.name(), () -> new Subject.OfName(service.name()))
                : new Label(service.name());
        name.getStyleClass().add("strip-title");
        FlowPane line = new FlowPane(8, 2, name, Labels.of(service.team(), "muted"));
        if (!service.contact().isEmpty()) {
            CopyLabel contact = new CopyLabel(texts.text("contact.copy"), "contact");
            contact.show(service.contact(), service.contact());
            line.getChildren().add(contact);
        }
        service.runbookLink().ifPresent(page -> {
            Hyperlink runbook = new Hyperlink(texts.text("column.runbook"));
            runbook.setTooltip(new Tooltip(page.toASCIIString()));
            runbook.setOnAction(_ -> Browser.open(page));
            line.getChildren().add(runbook);
        });
        return line;
    }
}
