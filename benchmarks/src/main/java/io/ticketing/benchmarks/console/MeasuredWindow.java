package io.ticketing.benchmarks.console;

import io.ticketing.app.boot.Main;
import io.ticketing.app.console.shell.ConsoleWindow;
import io.ticketing.protocol.Key;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;
import javafx.application.Application;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.layout.Pane;
import javafx.stage.Stage;
import javafx.stage.Window;

/**
 * The process that {@link IdleBenchmark} measures. It runs the program with the given arguments or, without arguments,
 * shows an empty window of the same size. Each line on its standard input is a command: {@link #MINIMISE},
 * {@link #SELECT} with a key, or the id of a view to open. The process exits when that input is closed.
 */
public final class MeasuredWindow {
    static final String MINIMISE = "minimise";
    static final String SELECT = "select ";
    static final String TOGGLE_EVENTS = "toggle events";

    /** The line that the process prints when its window is open, and after each command. */
    static final String DONE = "done";

    private MeasuredWindow() {}

    /** A window with nothing in it, which shows what JavaFX itself costs. */
    public static final class EmptyWindow extends Application {
        @Override
        public void start(Stage stage) {
            stage.setScene(new Scene(new Pane(), 1280, 800));
            stage.show();
        }
    }

    public static void main(String[] arguments) {
        Thread.ofPlatform().daemon().start(MeasuredWindow::obeyCommands);
        if (arguments.length == 0) {
            Application.launch(EmptyWindow.class);
        } else {
            Main.main(arguments);
        }
    }

    private static void obeyCommands() {
        try {
            ConsoleHarness.await(() -> !Window.getWindows().isEmpty());
            System.out.println(DONE);
            BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                String command = line;
                ConsoleHarness.onFx(Executors.callable(() -> obey(command)));
                System.out.println(DONE);
            }
            System.exit(0);
        } catch (Exception failed) {
            failed.printStackTrace();
            System.exit(1);
        }
    }

    private static void obey(String command) {
        Stage stage = (Stage) Window.getWindows().getFirst();
        if (command.equals(MINIMISE)) {
            stage.setIconified(true);
        } else if (command.equals(TOGGLE_EVENTS)) {
            ((ButtonBase) stage.getScene().lookup("#keys-events")).fire();
        } else if (command.startsWith(SELECT)) {
            ((ConsoleWindow) stage.getScene().getRoot()).show(Key.of(command.substring(SELECT.length())));
        } else {
            ((ConsoleWindow) stage.getScene().getRoot()).open(command);
        }
    }
}
