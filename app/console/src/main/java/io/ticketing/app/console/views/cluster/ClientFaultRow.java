package io.ticketing.app.console.views.cluster;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientFault;
import io.ticketing.app.drills.faults.clients.InjectedFault;
import io.ticketing.app.drills.run.Lab;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;

/**
 * Shows the fault buttons of one of the user's clients, and what has become of its last fault. A button stays pressed
 * while its fault waits or lasts, and a second click undoes the fault.
 */
final class ClientFaultRow extends FlowPane {
    private static final PseudoClass WAITING = PseudoClass.getPseudoClass("waiting");

    private final Texts texts = Texts.forPackageOf(ClientFaultRow.class);
    private final Map<ClientFault, ToggleButton> buttons = new EnumMap<>(ClientFault.class);
    private final Label name = Labels.uncut("", "strip-title", "client-name");
    private final Label state = Labels.wrapped("", "hint", "fault-state");
    private List<InjectedFault> faults = List.of();

    ClientFaultRow(int client, Supplier<Optional<Lab>> lab) {
        super(4, 4);
        getChildren().add(name);
        for (ClientFault fault : ClientFault.values()) {
            ToggleButton button = new ToggleButton(texts.text("client." + fault));
            button.setId("fault-" + fault.label() + "-" + client);
            button.setTooltip(new Tooltip(texts.text("client." + fault + ".hint")));
            Retranslation.bind(
                    button.accessibleTextProperty(),
                    () -> texts.text("mark.fault", texts.text("client", client), texts.text("client." + fault)));
            button.setOnAction(_ -> lab.get().ifPresent(there -> open(fault)
                    .ifPresentOrElse(open -> there.undoClientFault(open.id()), () -> there.inject(fault, client))));
            buttons.put(fault, button);
            getChildren().add(button);
        }
        state.setId("fault-state-" + client);
        state.maxWidthProperty().bind(widthProperty());
        getChildren().add(state);
    }

    /** Returns whether the fault waits for its event or still lasts. */
    static boolean isOpen(InjectedFault fault) {
        return fault.state() == InjectedFault.State.WAITING || fault.state() == InjectedFault.State.ACTIVE;
    }

    void show(ClientActivity.Client client, List<InjectedFault> itsFaults) {
        faults = itsFaults;
        name.setText(
                client.pid().isPresent()
                        ? texts.text(
                                "client.process",
                                client.id(),
                                Long.toString(client.pid().getAsLong()))
                        : texts.text("client", client.id()));
        buttons.forEach((fault, button) -> {
            Optional<InjectedFault> open = open(fault);
            boolean isWaiting = open.filter(one -> !one.hit()).isPresent();
            button.setSelected(open.isPresent());
            button.pseudoClassStateChanged(WAITING, isWaiting);
            // Of the faults that have hit, only a pause can be ended early.
            button.setDisable(open.isEmpty() ? !client.connected() : !isWaiting && fault != ClientFault.PAUSE);
        });
        state.setText(faults.reversed().stream()
                .filter(ClientFaultRow::isOpen)
                .findFirst()
                .or(() -> faults.reversed().stream().findFirst().filter(_ -> client.connected()))
                .map(this::describe)
                .orElse(client.connected() ? "" : texts.text("client.gone")));
    }

    private Optional<InjectedFault> open(ClientFault fault) {
        return faults.stream()
                .filter(each -> each.fault() == fault && isOpen(each))
                .findFirst();
    }

    private String describe(InjectedFault fault) {
        String action = texts.text("client." + fault.fault());
        return fault.obstacle()
                .filter(_ -> fault.state() == InjectedFault.State.WAITING)
                .map(obstacle -> texts.text("mark.fault", action, Texts.localized(obstacle)))
                .orElseGet(() -> texts.text("client.state." + fault.state(), action));
    }
}
