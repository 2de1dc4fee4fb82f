package io.ticketing.app.console.pages.names;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.SettingsStore;
import io.ticketing.app.operations.settings.names.ReverseDnsCache;
import io.ticketing.app.operations.settings.names.ServerNames;
import io.ticketing.protocol.HostPort;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(UiRobot.class)
class NamesViewTest {
    private final UiRobot robot = new UiRobot();
    private final Queue<Runnable> disk = new ArrayDeque<>();
    private SettingsStore settings;
    private NamesViewModel model;
    private NamesView view;

    @BeforeEach
    void beginToSaveARow(@TempDir Path folder) {
        SettingsFile file = new SettingsFile(folder.resolve("console.json"));
        settings = new SettingsStore(file, file.load().settings(), _ -> {});
        ServerNames names = new ServerNames(new ReverseDnsCache(_ -> "host.example", Runnable::run, () -> 0));
        robot.interact(() -> {
            model = new NamesViewModel(settings, names, disk::add, Runnable::run, _ -> {});
            model.moveTo(Optional.of(Target.at(new HostPort("orders.example", 5225))));
            view = new NamesView(model);
            new Scene(view).getRoot().applyCss();
            field("prefix").setText("pay:");
            field("service").setText("billing");
            ((Button) view.lookup("#names-add")).fire();
        });
    }

    @AfterEach
    void stop() {
        settings.close();
    }

    @Test
    void theFormIsClearedOnceItsRowIsSaved() {
        assertThat(formAfterTheSave()).containsExactly("", "");
    }

    @Test
    void whatIsTypedDuringTheSaveStays() {
        robot.interact(() -> field("prefix").setText("refund:"));

        assertThat(formAfterTheSave()).containsExactly("refund:", "billing");
    }

    private List<String> formAfterTheSave() {
        robot.interact(() -> {
            while (!disk.isEmpty()) {
                disk.remove().run();
            }
            view.tick(0);
        });
        assertThat(onFx(model::rows)).hasSize(1);
        return onFx(() -> List.of(field("prefix").getText(), field("service").getText()));
    }

    private TextField field(String id) {
        return (TextField) view.lookup("#names-" + id);
    }
}
