package io.ticketing.app.console.pages.connect;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Card;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.pages.connect.ConnectionTestViewModel.Outcome;
import io.ticketing.app.console.pages.connect.ConnectionTestViewModel.Report;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.support.doctor.CheckResult;
import io.ticketing.app.operations.support.doctor.CheckStatus;
import io.ticketing.app.operations.support.doctor.DoctorResult;
import io.ticketing.problem.Problem;
import java.util.List;
import java.util.Optional;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignM;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/** Lists the steps of a connection test as they finish, each with what it found and what to do about a problem. */
final class ConnectionTestPane extends Card {
    private final Texts texts;
    private final ConnectionTestViewModel model;
    private final Label outcome = Labels.note("connect-test-outcome", "strip-title");
    private final Label outdated = Labels.note("connect-test-outdated", "warning-line");
    private final GridPane steps = new GridPane();

    ConnectionTestPane(Texts texts, ConnectionTestViewModel model) {
        this.texts = texts;
        this.model = model;
        setId("connect-test-report");
        steps.getStyleClass().add("test-steps");
        HBox.setHgrow(outcome, Priority.ALWAYS);
        Button close =
                Buttons.icon("connect-test-close", texts.text("test.close"), MaterialDesignC.CLOSE, model::clear);
        close.getStyleClass().add("flat");
        getChildren().addAll(Panes.row(8, outcome, close), outdated, steps);
        managedProperty().bind(visibleProperty());
        model.reportProperty().addListener((_, _, _) -> show());
        Retranslation.onLanguageChange(this, this::show);
        show();
    }

    private void show() {
        Optional<Report> report = model.reportProperty().get();
        setVisible(report.isPresent());
        steps.getChildren().clear();
        report.ifPresent(this::show);
    }

    private void show(Report report) {
        outcome.setText(texts.text("test." + report.outcome()));
        outcome.setGraphic(iconOf(report.outcome()));
        outdated.setText(report.isOutdated() ? texts.text("test.outdated") : "");
        boolean isCluster = report.nodes().size() > 1;
        report.nodes().forEach(node -> addGroup(isCluster ? node : "", report.stepsOf(node)));
        addGroup(texts.text("test.cluster"), report.stepsOf(DoctorResult.CLUSTER));
    }

    private void addGroup(String heading, List<CheckResult> results) {
        if (!heading.isEmpty() && !results.isEmpty()) {
            steps.add(Labels.paragraph(heading, "strip-title"), 0, steps.getRowCount(), 2, 1);
        }
        results.forEach(this::addStep);
    }

    private void addStep(CheckResult step) {
        Label name = Labels.uncut(texts.ofStored("step.", step.name()));
        name.setGraphic(iconOf(step.verdict()));
        name.setAccessibleText(texts.text("verdict." + step.verdict(), name.getText()));
        GridPane.setValignment(name, VPos.TOP);
        boolean isFine = step.verdict() == CheckStatus.PASSED || step.verdict() == CheckStatus.SKIPPED;
        VBox found = new VBox(2, Labels.paragraph(Texts.localized(step.finding()), isFine ? "muted" : "test-finding"));
        step.remedy().ifPresent(remedy -> found.getChildren().add(Labels.paragraph(adviceOf(remedy), "test-advice")));
        GridPane.setHgrow(found, Priority.ALWAYS);
        steps.addRow(steps.getRowCount(), name, found);
    }

    /** Formats a remedy. Those that name a command-line option have a text here that names the form's field instead. */
    private String adviceOf(Problem remedy) {
        String own = texts.ofStored("advice.", remedy.code());
        return own.equals(remedy.code()) ? Texts.localized(remedy) : own;
    }

    private static Node iconOf(Outcome outcome) {
        return switch (outcome) {
            case RUNNING -> Icons.of(MaterialDesignT.TIMER_SAND);
            case PASSED -> iconOf(CheckStatus.PASSED);
            case WARNED -> iconOf(CheckStatus.WARNED);
            case FAILED -> iconOf(CheckStatus.FAILED);
        };
    }

    private static Node iconOf(CheckStatus verdict) {
        return switch (verdict) {
            case PASSED -> Icons.of(MaterialDesignC.CHECK_CIRCLE, "test-passed");
            case WARNED -> Icons.of(MaterialDesignA.ALERT, "waiting-icon");
            case FAILED -> Icons.of(MaterialDesignC.CLOSE_OCTAGON, "test-failed");
            case SKIPPED -> Icons.of(MaterialDesignM.MINUS_CIRCLE_OUTLINE);
        };
    }
}
