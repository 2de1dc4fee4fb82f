package io.ticketing.app.console.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.ConsoleEnvironment;
import io.ticketing.app.console.ConsoleSecrets;
import io.ticketing.app.console.LiveConsole;
import io.ticketing.app.console.SharedServices;
import io.ticketing.app.console.Startup;
import io.ticketing.app.console.pages.connect.ConnectViewModel;
import io.ticketing.app.console.pages.recordings.HistoryViewModel;
import io.ticketing.app.console.pages.recordings.RecordingsViewModel;
import io.ticketing.app.console.shell.ConsoleWindow;
import io.ticketing.app.console.shell.ServerMenuViews;
import io.ticketing.app.drills.run.FakeDrills;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.Sandbox;
import io.ticketing.app.operations.analysis.serverstatus.ServerStatus;
import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.TcpNetwork;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.SettingsStore;
import io.ticketing.app.operations.settings.keyring.FakeKeyring;
import io.ticketing.app.operations.settings.names.ReverseDnsCache;
import io.ticketing.app.operations.settings.names.ServerNames;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.clients.HandOwners;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javafx.scene.Scene;
import javafx.stage.Stage;

/** The console that ships, with a fake network, keyring, desktop and drills. {@link ConsoleTestBase} opens and closes it. */
public final class ConsoleFixture {
    public static final Target TARGET =
            new Target("prod-eu", new HostPort("10.0.3.1", 5225), new HostPort("10.0.3.1", 5325));

    public final FakeNetwork network = new FakeNetwork();
    public final FakeDrills drills = new FakeDrills();
    public final FakeKeyring keyring = new FakeKeyring();
    public final ConnectViewModel servers;
    public final ServerNames names;
    public final RecordingsViewModel recordings;
    public final HistoryViewModel history;
    public final ConsoleWindow window;
    public final Stage stage = new Stage();
    public final Scene scene;
    public final List<Profile> newWindows = new CopyOnWriteArrayList<>();
    public volatile Function<Profile, ServerStatus> statuses =
            _ -> new ServerStatus.NotChecked(ServerStatus.Obstacle.TOKEN);
    public final SettingsStore keeper;
    public final List<String> desktopNotices = new CopyOnWriteArrayList<>();

    private final LongSupplier owners = HandOwners.source(new SecureRandom());
    private final SharedServices shared;
    private final LiveConsole live;

    /** Creates and shows the console. Call it on the JavaFX thread. */
    ConsoleFixture(Path settings, Settings.Theme theme, double width, double height, Startup asked) {
        SettingsFile file = new SettingsFile(settings);
        keeper = new SettingsStore(file, file.load().settings().withTheme(theme), _ -> {});
        shared = SharedServices.of(
                file,
                keeper,
                ConsoleSecrets.NONE,
                keyring.tokenStore(settings.resolveSibling("tokens.sealed")),
                _ -> server -> statuses.apply(server));
        live = new LiveConsole(shared, environmentIn(settings.getParent()), false);
        live.setUp(stage, asked, newWindows::add);

        LiveConsole.Parts parts = live.parts();
        servers = live.servers();
        names = parts.names();
        recordings = parts.recordings();
        history = parts.history();
        window = parts.window();
        scene = stage.getScene();
        resize(width, height);
        live.show();
        // The console shrinks a window that is larger than the screen, but some tests need such a window.
        resize(width, height);
    }

    private ConsoleEnvironment environmentIn(Path folder) {
        return new ConsoleEnvironment(
                _ -> network,
                network::checkPorts,
                Duration.ofMinutes(1),
                () -> new ReverseDnsCache(_ -> "host.example", Runnable::run, System::nanoTime),
                new StubSandbox(),
                drills,
                (_, text, otherwise) -> {
                    desktopNotices.add(text);
                    otherwise.run();
                },
                folder.resolve("events"),
                folder.resolve("home"),
                () -> network.real == null ? 4_711 : owners.getAsLong());
    }

    private void resize(double width, double height) {
        stage.setWidth(width);
        stage.setHeight(height);
    }

    /**
     * Returns the ids of all views, both in the navigation bar and in the server menu. Do not call it on the JavaFX
     * thread.
     */
    public List<String> viewIds() {
        Stream<String> onRail = UiRobot.onFx(() -> window.lookupAll(".rail .toggle-button")).stream()
                .map(button -> button.getId().substring("rail-".length()));
        List<String> ids = Stream.concat(onRail, ServerMenuViews.IDS.stream()).toList();
        assertThat(ids).contains("overview", "keys", "learn");
        return ids;
    }

    /** Opens a view and waits until it is laid out. Do not call it on the JavaFX thread. */
    public void open(String viewId) {
        new UiRobot().interact(() -> window.open(viewId));
    }

    public void connect() {
        connectAtKeys(TARGET);
    }

    public void connect(Safeguards safeguards) {
        connectAtKeys(TARGET.with(safeguards));
    }

    /** Connects to a real, running server. */
    public void connect(Target real) {
        network.real = new TcpNetwork(Optional.empty());
        live.run(new Intent.Connect(real));
    }

    public void connectCluster() {
        network.welcomes = node -> ClusterObservations.welcome(ClusterObservations.slotOf(node));
        connectAtKeys(ClusterObservations.cluster());
    }

    /** Opens the Keys view, where most tests start, and connects. Do not call it on the JavaFX thread. */
    public void connectAtKeys(Target target) {
        new UiRobot().interact(() -> {
            window.open("keys");
            live.run(new Intent.Connect(target));
        });
    }

    /** Stops the services, once the windows are closed. Do not call it on the JavaFX thread. */
    void close() throws InterruptedException {
        live.close();
        shared.close();
        // The threads must have finished writing before the test's directory is deleted.
        for (ExecutorService thread : List.of(shared.worker(), shared.reader(), shared.slowWork())) {
            assertThat(thread.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    /**
     * A replacement for the embedded demo server. It starts no server, and at once returns the address that the fake
     * network serves.
     */
    public static final class StubSandbox implements Sandbox {
        @Override
        public Start start(boolean withLoad) {
            return new Start.Running(TARGET);
        }

        @Override
        public Start startCluster(Intent.StartLocalCluster wanted) {
            return new Start.Running(ClusterObservations.cluster());
        }

        @Override
        public void close() {}
    }

    /** Selects a key in the table, beside which its details appear. Call it on the JavaFX thread. */
    public void select(Key key) {
        window.open("keys");
        window.keys().reveal(key);
    }
}
