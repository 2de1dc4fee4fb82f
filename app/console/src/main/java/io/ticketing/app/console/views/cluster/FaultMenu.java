package io.ticketing.app.console.views.cluster;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.TypingGuard;
import io.ticketing.app.drills.application.ClientLanes;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.clients.ClientFault;
import io.ticketing.app.drills.faults.clients.InjectedFault;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.drills.run.Lab;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.NodeState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.scene.control.CustomMenuItem;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;

/** The menu of faults at one lane. The item of a fault that waits or lasts undoes that fault. */
final class FaultMenu extends MenuButton {
    private static final PseudoClass ACTIVE = PseudoClass.getPseudoClass("active");
    private static final List<Fault> OF_NODES = List.of(
            Fault.SIGKILL,
            Fault.PAUSE,
            Fault.SIGTERM,
            Fault.TRANSFER,
            Fault.CUT_PEERS,
            Fault.CUT_CLIENTS,
            Fault.SLOW_DISK,
            Fault.FULL_DISK);

    private final Texts texts = Texts.forPackageOf(FaultMenu.class);
    private final Map<String, MenuItem> itemsById = new HashMap<>();

    FaultMenu(String id) {
        setId(id);
        setText(texts.text("faults"));
        getStyleClass().add("fault-menu");
        TypingGuard.protect(this);
    }

    void showNode(Lab lab, int slot, Set<Fault> active, boolean leads) {
        setAccessibleText(texts.text("faults.of", NodeState.nameOf(slot)));
        pseudoClassStateChanged(ACTIVE, !active.isEmpty());
        for (Fault fault : OF_NODES) {
            MenuItem item = item(fault.label(), slot, MenuItem::new);
            String action = DrillReportFormatter.LOCALIZED.action(fault);
            if (fault != Fault.SIGKILL && fault != Fault.SIGTERM && active.contains(fault)) {
                offer(item, texts.text("faults.undo", action), true, () -> lab.undo(fault, slot));
            } else {
                boolean isPossible =
                        fault == Fault.TRANSFER ? leads : fault == Fault.SIGTERM || !active.contains(Fault.SIGKILL);
                offer(item, action, isPossible, () -> lab.inject(fault, slot));
            }
        }
    }

    void showClient(Lab lab, ClientLanes.Lane lane, List<InjectedFault> faults) {
        int client = lane.client().id();
        List<InjectedFault> open = faults.stream().filter(ShownClients::isOpen).toList();
        setAccessibleText(texts.text("faults.of", texts.text("client", client)));
        setAccessibleHelp(lane.note());
        pseudoClassStateChanged(ACTIVE, !open.isEmpty());
        for (ClientFault fault : ClientFault.values()) {
            MenuItem item = item(fault.label(), client, () -> explained(fault));
            String action = texts.text("client." + fault);
            Optional<InjectedFault> same =
                    open.stream().filter(each -> each.fault() == fault).findFirst();
            if (same.isPresent()) {
                // A reply that is being delayed cannot be hurried.
                boolean canEnd = !same.get().hit() || (fault.hasDuration() && fault != ClientFault.DELAY_REPLY);
                offer(
                        item,
                        texts.text("faults.undo", action),
                        canEnd,
                        () -> lab.undoClientFault(same.get().id()));
            } else {
                // The other faults wait for their event, so they also suit a script that connects anew for each lock.
                boolean isPossible =
                        fault != ClientFault.CUT_CONNECTION || lane.client().connected();
                offer(item, action, isPossible, () -> lab.inject(fault, client));
            }
        }
    }

    private MenuItem item(String fault, int target, Supplier<MenuItem> create) {
        return itemsById.computeIfAbsent("fault-" + fault + "-" + target, id -> {
            MenuItem item = create.get();
            item.setId(id);
            getItems().add(item);
            return item;
        });
    }

    private MenuItem explained(ClientFault fault) {
        Label name = new Label();
        Label hint = Labels.of("", "hint");
        MenuItem item = new CustomMenuItem(Panes.column("fault-item", 0, name, hint));
        name.textProperty().bind(item.textProperty());
        Retranslation.bind(hint.textProperty(), () -> texts.text("client." + fault + ".hint"));
        return item;
    }

    private static void offer(MenuItem item, String text, boolean isPossible, Runnable action) {
        item.setText(text);
        item.setDisable(!isPossible);
        item.setOnAction(_ -> action.run());
    }
}
