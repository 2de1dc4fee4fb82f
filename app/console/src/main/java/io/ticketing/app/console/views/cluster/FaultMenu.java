package io.ticketing.app.console.views.cluster;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.TypingGuard;
import io.ticketing.app.drills.application.ClientLanes;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.faults.clients.ClientFault;
import io.ticketing.app.drills.faults.clients.InjectedFault;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.drills.run.Lab;
import io.ticketing.app.drills.run.LabStatus;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.NodeState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javafx.css.PseudoClass;
import javafx.scene.control.CustomMenuItem;
import javafx.scene.control.Label;
import javafx.scene.control.Menu;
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
            Fault.CUT_LINK,
            Fault.SLOW_NETWORK,
            Fault.SLOW_DISK,
            Fault.FULL_DISK);
    private static final List<Integer> DELAYS_MILLIS = List.of(5, 20, 50, 100, 200, 400, 1_000);

    private final Texts texts = Texts.forPackageOf(FaultMenu.class);
    private final Map<String, MenuItem> itemsById = new HashMap<>();

    FaultMenu(String id) {
        setId(id);
        setText(texts.text("faults"));
        getStyleClass().add("fault-menu");
        TypingGuard.protect(this);
    }

    void showNode(Lab lab, LabStatus status, int slot, boolean leads) {
        List<PlacedFault> active =
                status.faults().stream().filter(fault -> fault.hits(slot)).toList();
        boolean runs = !active.contains(PlacedFault.of(Fault.SIGKILL, slot));
        setAccessibleText(texts.text("faults.of", NodeState.nameOf(slot)));
        pseudoClassStateChanged(ACTIVE, !active.isEmpty());
        for (Fault fault : OF_NODES) {
            if (fault == Fault.CUT_LINK) {
                showLinks(lab, slot, status.observers().size(), active, runs);
            } else if (fault == Fault.SLOW_NETWORK) {
                showDelays(lab, slot, active, runs);
            } else {
                showFault(
                        lab,
                        PlacedFault.of(fault, slot),
                        active,
                        fault == Fault.TRANSFER ? leads : fault == Fault.SIGTERM || runs);
            }
        }
    }

    private void showFault(Lab lab, PlacedFault placed, List<PlacedFault> active, boolean isPossible) {
        MenuItem item = item(getItems(), placed.fault().label(), placed.slot(), MenuItem::new);
        String action = DrillReportFormatter.LOCALIZED.action(placed);
        if (placed.fault() != Fault.SIGKILL && placed.fault() != Fault.SIGTERM && active.contains(placed)) {
            offerUndo(item, action, lab, placed);
        } else {
            offer(item, action, isPossible, () -> lab.inject(placed));
        }
    }

    private void showLinks(Lab lab, int slot, int nodes, List<PlacedFault> active, boolean runs) {
        Menu menu = submenu(Fault.CUT_LINK, slot);
        IntStream.range(0, nodes).filter(peer -> peer != slot).forEach(peer -> {
            PlacedFault link = PlacedFault.cutLink(slot, peer);
            MenuItem item = item(menu.getItems(), Fault.CUT_LINK.label() + "-" + slot, peer, MenuItem::new);
            if (active.stream().anyMatch(link::coincidesWith)) {
                offerUndo(item, link.target(), lab, link);
            } else {
                offer(item, link.target(), runs, () -> lab.inject(link));
            }
        });
        disableIfNothingIsOffered(menu);
    }

    /** A node has one delay at a time, so another one replaces it. */
    private void showDelays(Lab lab, int slot, List<PlacedFault> active, boolean runs) {
        Menu menu = submenu(Fault.SLOW_NETWORK, slot);
        for (int millis : DELAYS_MILLIS) {
            Duration delay = Duration.ofMillis(millis);
            PlacedFault slow = PlacedFault.slowNetwork(slot, delay);
            MenuItem item = item(menu.getItems(), Fault.SLOW_NETWORK.label() + "-" + slot, millis, MenuItem::new);
            String text = texts.text("faults.delay", Formats.measured(delay));
            if (active.contains(slow)) {
                offerUndo(item, text, lab, slow);
            } else {
                offer(item, text, runs, () -> {
                    active.stream().filter(slow::coincidesWith).forEach(lab::undo);
                    lab.inject(slow);
                });
            }
        }
        disableIfNothingIsOffered(menu);
    }

    private Menu submenu(Fault fault, int slot) {
        Menu menu = (Menu) item(getItems(), fault.label(), slot, Menu::new);
        menu.setText(DrillReportFormatter.LOCALIZED.action(fault));
        return menu;
    }

    private static void disableIfNothingIsOffered(Menu menu) {
        menu.setDisable(menu.getItems().stream().allMatch(MenuItem::isDisable));
    }

    private void offerUndo(MenuItem item, String action, Lab lab, PlacedFault fault) {
        offer(item, texts.text("faults.undo", action), true, () -> lab.undo(fault));
    }

    void showClient(Lab lab, ClientLanes.Lane lane, List<InjectedFault> faults) {
        int client = lane.client().id();
        List<InjectedFault> open = faults.stream().filter(ShownClients::isOpen).toList();
        setAccessibleText(texts.text("faults.of", texts.text("client", client)));
        setAccessibleHelp(lane.note());
        pseudoClassStateChanged(ACTIVE, !open.isEmpty());
        for (ClientFault fault : ClientFault.values()) {
            MenuItem item = item(getItems(), fault.label(), client, () -> explained(fault));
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

    private MenuItem item(List<MenuItem> menu, String fault, int target, Supplier<MenuItem> create) {
        return itemsById.computeIfAbsent("fault-" + fault + "-" + target, id -> {
            MenuItem item = create.get();
            item.setId(id);
            menu.add(item);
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
