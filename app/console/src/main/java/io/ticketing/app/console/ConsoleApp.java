package io.ticketing.app.console;

import io.ticketing.app.console.fx.FxBridge;
import io.ticketing.app.console.kit.Languages;
import io.ticketing.app.drills.demo.DemoSandbox;
import io.ticketing.app.drills.demo.Story;
import io.ticketing.app.operations.platform.SerialExecutor;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileLink;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.SettingsStore;
import io.ticketing.problem.Problem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import javafx.application.Application;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The JavaFX application of the desktop console. It accepts these named parameters:
 *
 * <ul>
 * <li>{@code --client=HOST:PORT,...} and {@code --observer=HOST:PORT,...} connect to a server at startup.
 * <li>{@code --tls=MODE} is the TLS mode for that server, as the settings file spells it.
 * <li>{@code --profile=NAME} opens a saved server.
 * <li>{@code --link=LINK} opens a {@code ticketing://} URL; see {@link ProfileLink}.
 * <li>{@code --recording=FILE} opens a recording.
 * <li>{@code --sandbox=load} or {@code --sandbox=quiet} starts the embedded server, with or without simulated clients.
 * The server uses {@code --port=PORT} if that port is free, and {@code --story=STORY} selects what those clients do.
 * <li>{@code --settings=FILE} selects another settings file.
 * <li>{@code --read-only=true} makes the console read-only.
 * <li>{@code --seconds=COUNT} ends the program after that time.
 * </ul>
 */
public final class ConsoleApp extends Application {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleApp.class);

    /** How far a new window lies to the right of and below the window that opened it, in pixels. */
    private static final int CASCADE = 32;

    /** The windows that connect to servers, oldest first. The last one stays here until the program stops. */
    private final List<LiveConsole> consoles = new ArrayList<>();

    /** Closes the services of a closed window, while the other windows go on. */
    private final ExecutorService closing = new SerialExecutor("console-closing");

    private @Nullable SharedServices shared;
    private Optional<Problem> settingsProblem = Optional.empty();
    private final Thread lastSave = new Thread(this::saveAtExit, "console-last-save");

    @Override
    public void init() {
        LOG.info("Starting the console on Java {}, {}.", Runtime.version(), System.getProperty("os.name"));
        SettingsFile file = Optional.ofNullable(named().get("settings"))
                .map(Path::of)
                .map(SettingsFile::new)
                .or(SettingsFile::ofCurrentUser)
                .orElseThrow();
        SettingsFile.Loaded loaded = file.load();
        if (loaded instanceof SettingsFile.Loaded.Unreadable unreadable) {
            settingsProblem = Optional.of(unreadable.problem());
        }
        SettingsStore settings = new SettingsStore(
                file,
                loaded.settings(),
                problem -> FxBridge.later(() -> frontConsole().showProblem(problem)));
        shared = SharedServices.of(file, settings, ConsoleLauncher.secrets());
        DemoSandbox sandbox = newSandbox();
        if ("load".equals(named().get("sandbox"))) {
            Thread.ofVirtual().name("demo-history").start(sandbox::prepare);
        }
        consoles.add(newConsole(sandbox));
    }

    private Map<String, String> named() {
        return getParameters().getNamed();
    }

    private SharedServices shared() {
        return Objects.requireNonNull(shared);
    }

    private DemoSandbox newSandbox() {
        Story story = Story.valueOf(named().getOrDefault("story", Story.EVERYDAY.name()));
        return Optional.ofNullable(named().get("port"))
                .map(port -> new DemoSandbox(story, Integer.parseInt(port), System.err::println))
                .orElseGet(() -> new DemoSandbox(story, 0, _ -> {}))
                .withMonitor();
    }

    private LiveConsole newConsole(DemoSandbox sandbox) {
        return new LiveConsole(
                shared(),
                ConsoleEnvironment.ofThisMachine(shared().secrets(), sandbox),
                named().containsKey("read-only"));
    }

    /** Returns the window that shows the messages which concern the whole program. */
    private LiveConsole frontConsole() {
        return consoles.stream()
                .filter(console -> console.parts().stage().isFocused())
                .findFirst()
                .orElse(consoles.getFirst());
    }

    @Override
    public void start(Stage stage) {
        SettingsStore settings = shared().settings();
        Languages.choose(settings.current().comfort().language());
        LiveConsole first = consoles.getFirst();
        setUp(first, stage);
        settings.follow();
        Runtime.getRuntime().addShutdownHook(lastSave);
        Thread.setDefaultUncaughtExceptionHandler(new UncaughtErrorHandler(
                System::nanoTime,
                (line, details) ->
                        FxBridge.later(() -> frontConsole().parts().window().showError(line, details))));
        if (named().containsKey("recording")) {
            openRecording(Path.of(named().get("recording")), first);
        } else {
            showFirst(first);
            first.connectAsAsked(named());
        }
        scheduleExit(stage);
    }

    private void setUp(LiveConsole console, Stage stage) {
        console.setUp(stage, server -> openInNewWindow(server, stage));
        stage.setOnHidden(_ -> closed(console));
    }

    /** Saves the last changes when a signal ends the program. The JavaFX thread may be gone, so the wait for it is short. */
    private void saveAtExit() {
        CompletableFuture.runAsync(this::saveLayouts, FxBridge::later)
                .completeOnTimeout(null, 1, TimeUnit.SECONDS)
                .exceptionally(_ -> null)
                .join();
        shared().settings().close();
    }

    private void saveLayouts() {
        consoles.stream()
                .map(LiveConsole::parts)
                .filter(parts -> parts.stage().isShowing())
                .forEach(parts -> parts.window().saveLayout());
    }

    private void openInNewWindow(Profile server, Stage opener) {
        LiveConsole console = newConsole(newSandbox());
        Stage stage = new Stage();
        setUp(console, stage);
        consoles.add(console);
        stage.setX(opener.getX() + CASCADE);
        stage.setY(opener.getY() + CASCADE);
        console.show();
        console.servers().open(server);
    }

    /** Ends one window's connections. The windows of recordings close with the last window that connects to servers. */
    private void closed(LiveConsole console) {
        if (consoles.size() == 1) {
            ConsoleStage.closeOthers(console.parts().stage());
        } else if (consoles.remove(console)) {
            console.servers().cancel();
            // The window of a recording outlives the one that opened it, and still passes its links to it.
            console.servers().onLink(link -> frontConsole().servers().follow(link));
            closing.execute(console::close);
        }
    }

    private void showFirst(LiveConsole console) {
        console.show();
        settingsProblem.ifPresent(console::showProblem);
    }

    /**
     * Opens a recording without showing the main window. If the recording cannot be opened, the main window appears
     * with the Recordings view, which shows the error.
     */
    private void openRecording(Path file, LiveConsole console) {
        LiveConsole.Parts parts = console.parts();
        parts.recordings().openingProperty().subscribe(outcome -> {
            if (outcome.isProblem() && !parts.stage().isShowing()) {
                showFirst(console);
                parts.window().open("recordings");
            }
        });
        parts.recordings().open(file);
    }

    private void scheduleExit(Stage stage) {
        String seconds = named().get("seconds");
        if (seconds != null) {
            long millis = Math.round(1_000 * Double.parseDouble(seconds));
            CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, FxBridge::later)
                    .execute(() -> {
                        stage.close();
                        // A recording has a window of its own, which may not even be open yet.
                        FxBridge.exit();
                    });
        }
    }

    @Override
    public void stop() {
        consoles.forEach(LiveConsole::close);
        closing.close();
        if (shared != null) {
            shared.close();
        }
        try {
            Runtime.getRuntime().removeShutdownHook(lastSave);
        } catch (IllegalStateException _) {
            // A signal has started the hook already.
        }
    }
}
