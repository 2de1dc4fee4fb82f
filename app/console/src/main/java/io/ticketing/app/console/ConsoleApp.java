package io.ticketing.app.console;

import io.ticketing.app.console.fx.FxBridge;
import io.ticketing.app.console.kit.Languages;
import io.ticketing.app.drills.demo.DemoSandbox;
import io.ticketing.app.drills.demo.Story;
import io.ticketing.app.operations.platform.SerialExecutor;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.SettingsStore;
import io.ticketing.problem.Problem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

/** The JavaFX application of the desktop console, which {@link ConsoleLauncher} starts. */
public final class ConsoleApp extends Application {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleApp.class);

    /** How far a new window lies to the right of and below the window that opened it, in pixels. */
    private static final int CASCADE = 32;

    /** The windows that connect to servers, oldest first. The last one stays here until the program stops. */
    private final List<LiveConsole> consoles = new ArrayList<>();

    /** Closes the services of a closed window, while the other windows go on. */
    private final ExecutorService closing = new SerialExecutor("console-closing");

    private final ConsoleOptions options;
    private @Nullable SharedServices shared;
    private Optional<Problem> settingsProblem = Optional.empty();
    private final Thread lastSave = new Thread(this::saveAtExit, "console-last-save");

    /** JavaFX calls this constructor. */
    public ConsoleApp() {
        this(ConsoleLauncher.options());
    }

    public ConsoleApp(ConsoleOptions options) {
        this.options = options;
    }

    @Override
    public void init() {
        LOG.info("Starting the console on Java {}, {}.", Runtime.version(), System.getProperty("os.name"));
        SettingsFile file = options.settings()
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
        shared = SharedServices.of(file, settings, options.secrets());
        DemoSandbox sandbox = newSandbox();
        if (options.startup() instanceof Startup.Demo) {
            Thread.ofVirtual().name("demo-history").start(sandbox::prepare);
        }
        consoles.add(newConsole(sandbox));
    }

    private SharedServices shared() {
        return Objects.requireNonNull(shared);
    }

    private DemoSandbox newSandbox() {
        DemoSandbox sandbox = options.startup() instanceof Startup.Demo(Story story, int port)
                ? new DemoSandbox(story, port, System.err::println)
                : new DemoSandbox(Story.EVERYDAY, 0, _ -> {});
        return sandbox.withMonitor();
    }

    private LiveConsole newConsole(DemoSandbox sandbox) {
        return new LiveConsole(
                shared(), ConsoleEnvironment.ofThisMachine(shared().secrets(), sandbox), options.isReadOnly());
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
        setUp(first, stage, options.startup());
        settings.follow();
        Runtime.getRuntime().addShutdownHook(lastSave);
        Thread.setDefaultUncaughtExceptionHandler(new UncaughtErrorHandler(
                System::nanoTime,
                (line, details) ->
                        FxBridge.later(() -> frontConsole().parts().window().showError(line, details))));
        if (options.startup() instanceof Startup.Recording(Path file)) {
            openRecording(file, first);
        } else {
            showFirst(first);
        }
        scheduleExit(stage);
    }

    private void setUp(LiveConsole console, Stage stage, Startup asked) {
        console.setUp(stage, asked, server -> openInNewWindow(server, stage));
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
        setUp(console, stage, new Startup.StartPage());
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
        if (options.seconds() > 0) {
            CompletableFuture.delayedExecutor(options.seconds(), TimeUnit.SECONDS, FxBridge::later)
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
