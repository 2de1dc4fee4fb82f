package io.ticketing.app.console.views.learn.classroom;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Clipboards;
import io.ticketing.app.console.kit.ConsoleDialog;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.learn.classroom.ClassState;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.HostPort;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javafx.beans.value.ObservableValue;
import javafx.event.EventHandler;
import javafx.geometry.Insets;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonType;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.stage.WindowEvent;

/**
 * Shows who holds the lock of a class and who waits for it, and the address at which learners join. The class's server
 * stops when the window closes. Use this view only on the JavaFX thread.
 */
public final class ClassroomView extends BorderPane implements View {
    private static final String LOOPBACK = HostPort.DEFAULT.host();
    /** The width of the view in ems of the address, which leaves room for the longest IPv4 address and port. */
    private static final double ADDRESS_EMS = 19;

    private static final double QR_CODE_SHARE = 0.32;

    private final Texts texts = Texts.forPackageOf(ClassroomView.class);
    private final ClassroomViewModel model;
    private final ClassPane picture = new ClassPane();
    private final Label status = Labels.note("class-status", "class-status");
    private final Label page = Labels.of("", "class-address");
    private final QrCodePane qrCode = new QrCodePane(page.textProperty());
    private final Button start;
    private final Button stop;
    private final Button copy = Buttons.of("class-copy", texts.text("copy"), () -> Clipboards.copy(page.getText()));
    private final Button release = Buttons.of("class-release", texts.text("release"), this::releaseShownHolder);
    private ClassState shown = ClassState.EMPTY;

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
        stop = Buttons.deliberate(Buttons.of("class-stop", texts.text("stop"), model::stop));
        Button open = Buttons.of("class-open", texts.text("open"), () -> model.findHosts(this::askToOpen));
        CheckBox shows = new CheckBox(texts.text("show"));
        shows.setId("class-show");
        shows.setSelected(true);
        addAddress(shows.selectedProperty().and(page.textProperty().isNotEmpty()));
        start.managedProperty().bind(start.visibleProperty());
        getStyleClass().add("class-view");
        setCenter(picture);
        setBottom(new VBox(status, new Toolbar(start, open, stop, copy, shows, Panes.spacer(), release)));
        Buttons.deliberate(release);
        EventHandler<WindowEvent> closed = _ -> model.stop();
        sceneProperty().flatMap(Scene::windowProperty).addListener((_, _, window) -> {
            if (window != null) {
                window.addEventHandler(WindowEvent.WINDOW_HIDDEN, closed);
            }
        });
    }

    /** Like the picture, the address and its QR code grow with the window, and ignore the text size setting. */
    private void addAddress(ObservableValue<Boolean> isShown) {
        page.setId("class-address");
        page.setMaxWidth(Double.MAX_VALUE);
        page.styleProperty()
                .bind(widthProperty()
                        .map(width -> "-fx-font-size: " + Math.max(1, Math.round(width.doubleValue() / ADDRESS_EMS))
                                + "px;"));
        qrCode.prefWidthProperty().bind(widthProperty().multiply(QR_CODE_SHARE));
        setMargin(qrCode, new Insets(12, 12, 0, 0));
        for (Region part : List.of(page, qrCode)) {
            part.visibleProperty().bind(isShown);
            part.managedProperty().bind(isShown);
        }
        setTop(page);
        setRight(qrCode);
    }

    private void releaseShownHolder() {
        shown.holder().ifPresent(model::forceRelease);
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
            // Typing must not expose the server to the network.
            dialog.addConfirmation("class-confirm", texts.text("open.confirm"), () -> {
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
        page.setText(model.page().map(URI::toString).orElse(""));
        qrCode.setAccessibleText(texts.text("qr"));
        shown = model.state();
        status.setText(shown.holder()
                .filter(model::hasFailedToRelease)
                .map(_ -> texts.text("release.failed"))
                .or(() -> address.map(at -> texts.text(at.host().equals(LOOPBACK) ? "local" : "opened", at)))
                .or(() -> model.problem().map(problem -> texts.text("failed", problem)))
                .orElse(texts.text("stopped")));
        release.setDisable(
                shown.holder().filter(holder -> holder.leftSeconds() > 0).isEmpty());
        picture.show(shown);
    }
}
