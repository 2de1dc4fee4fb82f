package io.ticketing.app.console.views.cluster;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.run.Lab;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** Shows a row of fault buttons for each of the user's clients or, while there is none, how to get one. */
final class ClientFaultButtons extends VBox {
    private final Texts texts = Texts.forPackageOf(ClientFaultButtons.class);
    private final SortedMap<Integer, ClientFaultRow> rows = new TreeMap<>();
    private final Label note = Labels.note("lab-clients-note", "hint");
    private final Supplier<Optional<Lab>> lab;

    ClientFaultButtons(Supplier<Optional<Lab>> lab) {
        super(4);
        this.lab = lab;
        getChildren().add(note);
    }

    void show(ShownClients shown) {
        List<Integer> ids =
                shown.clients().stream().map(ClientActivity.Client::id).toList();
        // The remaining rows are left in place, so that they keep the keyboard focus.
        rows.keySet().retainAll(ids);
        getChildren().removeIf(child -> child instanceof ClientFaultRow row && !rows.containsValue(row));
        for (ClientActivity.Client client : shown.clients()) {
            ClientFaultRow row = rows.computeIfAbsent(client.id(), id -> new ClientFaultRow(id, lab));
            if (!getChildren().contains(row)) {
                getChildren().add(ids.indexOf(client.id()), row);
            }
            row.show(client, shown.activity().faultsOf(client.id()));
        }
        if (ids.isEmpty()) {
            note.setText(texts.text("client.none"));
        } else {
            note.setText(shown.hidden() == 0 ? "" : texts.text("client.hidden", shown.hidden()));
        }
    }
}
