package io.ticketing.app.ui.classroom;

import io.ticketing.app.classroom.ClassRoster;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.kit.Clipboards;
import io.ticketing.app.ui.kit.ConsoleDialog;
import io.ticketing.app.ui.kit.Inputs;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.kit.Toolbar;
import io.ticketing.app.ui.kit.View;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javafx.event.EventHandler;
import javafx.geometry.Insets;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonType;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.VBox;
import javafx.stage.WindowEvent;

/**
 * Shows the learners' own clients in a picture of a lock, and the command line with which they join the class's demo
 * server. That server stops when the window closes. Use this view only on the JavaFX thread.
 */
public final class ClassroomView extends BorderPane implements View {
    private static final String LOOPBACK = HostPort.DEFAULT.host();

    private final Texts texts = Texts.forPackageOf(ClassroomView.class);
    private final ClassroomViewModel model;
    private final ClassPane picture = new ClassPane();
    private final Label status = Labels.note("class-status", "class-status");
    private final Label line = Labels.note("class-line", "client-code");
    private final Button start;
    private final Button stop;
    private final Button copy = Buttons.of("class-copy", texts.text("copy"), () -> Clipboards.copy(line.getText()));

    /**
     * Creates the view without starting a server.
     *
     * @param fx runs tasks on the JavaFX thread
     * @param networkHosts supplies the addresses that the teacher may open the server on; it is called off the JavaFX
     *     thread
     */
    public ClassroomView(Executor fx, LongSupplier nanoTime, Supplier<List<String>> networkHosts) {
        model = new ClassroomViewModel(fx, nanoTime, networkHosts);
        start = Buttons.of("class-start", texts.text("start"), () -> model.start(LOOPBACK));
        stop = Buttons.of("class-stop", texts.text("stop"), model::stop);
        Button open = Buttons.of("class-open", texts.text("open"), () -> model.findHosts(this::askToOpen));
        // Like the picture of the lock, these labels ignore the text size setting, because the whole command must fit
        // below the picture.
        Label how = Labels.paragraph(texts.text("how"), "hint");
        status.setStyle("-fx-font-size: 20px;");
        line.setStyle("-fx-font-size: 16px; -fx-padding: 4 8;");
        how.setStyle("-fx-font-size: 16px;");

        // The instructions can be hidden once everyone has joined, to make space for the learners' names.
        CheckBox shows = new CheckBox(texts.text("show"));
        shows.setId("class-show");
        shows.setSelected(true);
        VBox instructions = new VBox(4, line, how);
        instructions.visibleProperty().bind(shows.selectedProperty());
        List.of(instructions, start).forEach(part -> part.managedProperty().bind(part.visibleProperty()));
        VBox joining = new VBox(4, status, instructions);
        joining.setPadding(new Insets(0, 12, 0, 12));
        setCenter(picture);
        setBottom(new VBox(joining, new Toolbar(start, open, stop, copy, shows)));
        EventHandler<WindowEvent> closed = _ -> model.stop();
        sceneProperty().flatMap(Scene::windowProperty).addListener((_, _, window) -> {
            if (window != null) {
                window.addEventHandler(WindowEvent.WINDOW_HIDDEN, closed);
            }
        });
    }

    private void askToOpen(List<String> hosts) {
        ConsoleDialog dialog = new ConsoleDialog(
                getScene() == null ? null : getScene().getWindow(), "class-dialog", texts.text("open.title"));
        VBox content = new VBox(
                12, Labels.paragraph(texts.text(hosts.isEmpty() ? "open.none" : "open.means"), "class-warning"));
        dialog.setContent(460, content);
        dialog.addCancel("class-cancel", ButtonType.CANCEL.getText());
        if (!hosts.isEmpty()) {
            ComboBox<String> host = Inputs.list("class-host", hosts, hosts.getFirst(), address -> address);
            content.getChildren().add(Panes.row(8, Labels.forControl(texts.text("open.host"), host), host));
            // This is not the default button, so that pressing Enter does not expose the server to the network.
            dialog.addAction("class-confirm", texts.text("open.confirm"), () -> {
                dialog.close();
                model.start(host.getValue());
            });
        }
        dialog.show();
    }

    @Override
    public void tick(long nowNanos) {
        Optional<HostPort> address = model.address();
        start.setVisible(address.isEmpty());
        stop.setDisable(address.isEmpty());
        copy.setDisable(address.isEmpty());
        line.setText(address.map(ClassRoster::joinLine).orElse(""));
        line.setVisible(address.isPresent());
        status.setText(address.map(at -> texts.text(at.host().equals(LOOPBACK) ? "local" : "opened", at))
                .or(() -> model.problem().map(problem -> texts.text("failed", problem)))
                .orElse(texts.text("stopped")));
        picture.show(model.state());
    }
}
