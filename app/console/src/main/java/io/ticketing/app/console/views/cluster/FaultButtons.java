package io.ticketing.app.console.views.cluster;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.views.cluster.drills.PlanButtons;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.drills.run.Lab;
import io.ticketing.app.drills.run.LabStatus;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.NodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/**
 * Shows a row of buttons that inject faults, for each node of the cluster that this console started locally and for each of the user's clients. The button
 * of a lasting fault stays pressed, and a second click undoes the fault.
 */
final class FaultButtons extends VBox {
    private static final List<Fault> OFFERED = List.of(
            Fault.SIGKILL,
            Fault.PAUSE,
            Fault.SIGTERM,
            Fault.TRANSFER,
            Fault.CUT_PEERS,
            Fault.CUT_CLIENTS,
            Fault.SLOW_DISK,
            Fault.FULL_DISK);

    private final Texts texts = Texts.forPackageOf(FaultButtons.class);
    private final List<FaultButton> buttons = new ArrayList<>();
    private final Supplier<Optional<Lab>> lab;
    private final Label hint = Labels.of("", "hint");
    private final VBox rows = new VBox(4);
    private final Node title = Panes.row(8, Labels.title(texts.text("faults")), hint);
    private final Label problem = Labels.note("lab-problem", "problem");
    private final ClientFaultButtons clients;
    private final Optional<PlanButtons> plan;

    private record FaultButton(Fault fault, int slot, ToggleButton button) {}

    FaultButtons(Supplier<Optional<Lab>> lab, Optional<PlanButtons> plan) {
        super(4);
        this.lab = lab;
        this.clients = new ClientFaultButtons(lab);
        this.plan = plan;
        getStyleClass().add("fault-buttons");
        getChildren().addAll(title, rows, clients, problem);
        plan.ifPresent(getChildren()::add);
    }

    void show(LabStatus status, int leaderSlot, ShownClients shown) {
        int nodes = status.faults().size();
        if (buttons.size() != nodes * OFFERED.size()) {
            buttons.clear();
            rows.getChildren()
                    .setAll(IntStream.range(0, nodes).mapToObj(this::row).toList());
        }
        clients.show(shown);
        plan.ifPresent(PlanButtons::refresh);
        hint.setText(texts.text(status.isMeasuring() ? "measuring" : "faults.hint"));
        problem.setText(status.problem().map(Texts::localized).orElse(""));
        for (FaultButton each : buttons) {
            Set<Fault> faults = status.faults().get(each.slot);
            boolean isPossible = each.fault == Fault.TRANSFER
                    ? each.slot == leaderSlot
                    : each.fault == Fault.SIGTERM || !faults.contains(Fault.SIGKILL);
            each.button.setSelected(each.fault != Fault.SIGKILL && faults.contains(each.fault));
            each.button.setDisable(!isPossible && !each.button.isSelected());
        }
    }

    private Node row(int slot) {
        FlowPane row = new FlowPane(4, 4, Labels.uncut(NodeState.nameOf(slot), "strip-title"));
        for (Fault fault : OFFERED) {
            ToggleButton button = new ToggleButton(DrillReportFormatter.LOCALIZED.action(fault));
            button.setId("fault-" + fault.label() + "-" + slot);
            Retranslation.bind(
                    button.accessibleTextProperty(),
                    () -> texts.text(
                            "mark.fault", NodeState.nameOf(slot), DrillReportFormatter.LOCALIZED.action(fault)));
            button.setOnAction(_ -> lab.get().ifPresent(there -> {
                if (button.isSelected()) {
                    there.inject(fault, slot);
                } else {
                    there.undo(fault, slot);
                }
            }));
            buttons.add(new FaultButton(fault, slot, button));
            row.getChildren().add(button);
        }
        return row;
    }
}
