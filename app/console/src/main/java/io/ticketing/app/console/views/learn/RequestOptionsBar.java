package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.kit.FieldValidator;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.views.learn.RequestOptions.Delivery;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;

/** The fields for what the actors' requests ask for. A token and a fault of the network can be chosen only in the simulation. */
final class RequestOptionsBar extends Toolbar {
    private final Texts texts = Texts.forPackageOf(RequestOptionsBar.class);
    private final FieldValidator validator = new FieldValidator();
    private final TextField key = new TextField();
    private final TextField waitSeconds = new TextField();
    private final TextField leaseSeconds = new TextField();
    private final TextField token = new TextField();
    private final ComboBox<Delivery> delivery =
            Inputs.list("own-delivery", List.of(Delivery.values()), Delivery.NORMAL, one -> texts.text("own." + one));
    private final List<Node> simulationOnly;
    private final Consumer<RequestOptions> changed;
    private boolean isFilling;

    RequestOptionsBar(Consumer<RequestOptions> changed) {
        this.changed = changed;
        token.setPromptText(texts.text("own.token.latest"));
        delivery.setAccessibleText(texts.text("own.delivery"));
        delivery.valueProperty().addListener((_, _, _) -> report());
        simulationOnly = List.of(field("own.token", token, 4, RequestOptions::isTokenValid), delivery);
        getChildren()
                .addAll(
                        field("own.key", key, 9, typed -> typed.parsedKey().isPresent()),
                        field("own.wait", waitSeconds, 3, RequestOptions::isWaitValid),
                        field("own.lease", leaseSeconds, 3, RequestOptions::isLeaseValid));
        getChildren().addAll(simulationOnly);
        simulationOnly.forEach(node -> node.managedProperty().bind(node.visibleProperty()));
        getStyleClass().add("story-controls");
    }

    private Node field(String name, TextField field, int columns, Predicate<RequestOptions> isRight) {
        field.setId(name.replace('.', '-'));
        field.setPrefColumnCount(columns);
        field.textProperty().addListener((_, _, _) -> report());
        validator.check(
                field, () -> isRight.test(typed()) ? Optional.empty() : Optional.of(texts.text(name + ".problem")));
        return Panes.row(4, Labels.forControl(texts.text(name), field), field);
    }

    private RequestOptions typed() {
        return new RequestOptions(
                key.getText(), waitSeconds.getText(), leaseSeconds.getText(), token.getText(), delivery.getValue());
    }

    private void report() {
        if (!isFilling) {
            changed.accept(typed());
        }
    }

    void show(RequestOptions options, boolean isSimulated) {
        simulationOnly.forEach(node -> node.setVisible(isSimulated));
        if (!options.equals(typed())) {
            isFilling = true;
            key.setText(options.key());
            waitSeconds.setText(options.waitSeconds());
            leaseSeconds.setText(options.leaseSeconds());
            token.setText(options.token());
            delivery.setValue(options.delivery());
            isFilling = false;
        }
    }
}
