package io.ticketing.app.ui.drill;

import io.ticketing.app.drawing.Drawing;
import io.ticketing.app.drill.DrillMoment;
import io.ticketing.app.drill.DrillOrder;
import io.ticketing.app.drill.DrillPhase;
import io.ticketing.app.drill.Fault;
import io.ticketing.app.drill.NodePart;
import io.ticketing.app.state.NodeState;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.observer.proto.Role;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;

/** A drill as it goes: its phase, what it asks the operator, the nodes, and the strip. */
final class CoursePane extends VBox {
    /** Nodes speak twenty times a second. */
    private static final long SILENT_MILLIS = 400;

    private final Texts texts;
    private final Label phase = Labels.wrapped("", "strip-title");
    private final Label grants = Labels.uncut("", "muted");
    private final Label question = Labels.wrapped("", "warning-text");
    private final Button sign = new Button();
    private final HBox asking;
    private final FlowPane nodes = new FlowPane(14, 4);
    private final StripPane strip;

    /** @param signs the operator says yes, or that it is done */
    CoursePane(Texts texts, Runnable signs) {
        super(6);
        this.texts = texts;
        this.strip = new StripPane(texts);
        this.asking = Panes.row(10, question, sign);
        getStyleClass().add("drill-course");
        phase.setId("drill-phase");
        phase.setMinWidth(0);
        sign.setId("drill-sign");
        sign.setMinWidth(Region.USE_PREF_SIZE);
        sign.setOnAction(_ -> signs.run());
        asking.managedProperty().bind(asking.visibleProperty());
        getChildren().addAll(new HBox(8, phase, Panes.spacer(), grants), asking, nodes, strip);
    }

    /** The strip as it is exported. */
    Drawing drawing(long wallMillis) {
        return strip.drawing(wallMillis);
    }

    void show(DrillShown shown) {
        phase.setText(words(shown));
        grants.setText(shown.moment()
                .map(moment -> texts.text("grants", Formats.count(moment.grants())))
                .orElse(""));
        ask(shown);
        List<Label> parts = shown.isRunning()
                ? shown.moment().map(DrillMoment::nodes).orElse(List.of()).stream()
                        .map(this::label)
                        .toList()
                : List.of();
        nodes.getChildren().setAll(parts);
        strip.show(shown.strip());
    }

    private String words(DrillShown shown) {
        return switch (shown.stage()) {
            case IDLE -> "";
            case RUNNING -> words(shown.moment().map(DrillMoment::phase).orElse(DrillPhase.STARTING), shown);
            case STOPPING -> texts.text("phase.stopping");
            case STOPPED -> texts.text("phase.stopped");
            case FAILED -> texts.text("phase.failed", shown.problem().orElseThrow());
            case DONE -> texts.text("what." + fault(shown).label());
        };
    }

    private String words(DrillPhase now, DrillShown shown) {
        return texts.text("phase." + now, texts.text("what." + fault(shown).label()));
    }

    private static Fault fault(DrillShown shown) {
        return shown.order().map(DrillOrder::fault).orElse(Fault.BY_HAND);
    }

    private void ask(DrillShown shown) {
        asking.setVisible(shown.asked().isPresent());
        if (shown.asked().isPresent()) {
            String label = fault(shown).label();
            question.setText(
                    texts.text("ask." + label, NodeState.nameOf(shown.asked().getAsInt())));
            sign.setText(texts.text("sign." + label));
        }
    }

    private Label label(NodePart part) {
        boolean silent = part.silentMillis() > SILENT_MILLIS;
        String name = NodeState.nameOf(part.slot());
        Label label = new Label(
                silent
                        ? texts.text(
                                "node.silent",
                                name,
                                Formats.seconds(TimeUnit.MILLISECONDS.toNanos(part.silentMillis())))
                        : texts.text("node", name, texts.text("role." + part.role()), Formats.unsigned(part.term())),
                icon(part.role(), silent));
        label.getStyleClass().add(silent ? "drill-silent" : "plain");
        return label;
    }

    private static FontIcon icon(Role role, boolean silent) {
        if (silent) {
            return Icons.of(MaterialDesignA.ALERT, "mark-warning");
        }
        return role == Role.ROLE_LEADER
                ? Icons.of(MaterialDesignC.CROWN_OUTLINE, "mark-good")
                : Icons.of(
                        role == Role.ROLE_CANDIDATE
                                ? MaterialDesignH.HELP_CIRCLE_OUTLINE
                                : MaterialDesignC.CIRCLE_OUTLINE);
    }
}
