package io.ticketing.app.cli;

import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jline.terminal.Attributes;
import org.jline.terminal.Attributes.ControlChar;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.AttributedString;
import org.jline.utils.Curses;
import org.jline.utils.Display;
import org.jline.utils.InfoCmp.Capability;

/**
 * The whole screen of a terminal, given back as it was found, also when the process is told to end. Ctrl-C is passed to
 * the owner instead; Ctrl-Z gives the screen back until the shell lets the process go on. Drawn on and closed by one thread.
 */
final class TableScreen implements AutoCloseable {
    private static final int DISABLED = 0;

    private final Terminal terminal;
    private final Attributes found;
    private final Display display;
    private final Thread restoring = new Thread(this::restoreAtEnd, "ticketing-screen");
    private Size size = new Size();
    private boolean restored;
    private volatile boolean continued;

    private TableScreen(Terminal terminal) {
        this.terminal = terminal;
        this.found = terminal.getAttributes();
        this.display = new Display(terminal, true);
    }

    /** Takes the screen over; {@code interrupted} is called, on another thread, at Ctrl-C. */
    static TableScreen open(Runnable interrupted) throws IOException {
        return on(
                TerminalBuilder.builder()
                        .system(true)
                        .encoding(StandardStreams.outputCharset())
                        .stdinEncoding(StandardStreams.inputCharset())
                        .stdoutEncoding(StandardStreams.outputCharset())
                        .build(),
                interrupted);
    }

    /** The same on this terminal, which it closes at the end. */
    static TableScreen on(Terminal terminal, Runnable interrupted) {
        TableScreen screen = new TableScreen(terminal);
        Runtime.getRuntime().addShutdownHook(screen.restoring);
        terminal.handle(Terminal.Signal.INT, _ -> interrupted.run());
        terminal.handle(Terminal.Signal.CONT, _ -> screen.continued = true);
        screen.take();
        return screen;
    }

    /**
     * Ctrl-Z is read as a key: as a signal it would stop a script around this process at once, and the shell would have the terminal
     * before it is put right. The modes come first, as setting them stops a job in the background before it draws.
     */
    private void take() {
        terminal.enterRawMode();
        Attributes raw = terminal.getAttributes();
        raw.setControlChar(ControlChar.VSUSP, DISABLED);
        terminal.setAttributes(raw);
        terminal.puts(Capability.enter_ca_mode);
        terminal.puts(Capability.cursor_invisible);
        size = new Size();
    }

    private void giveBack() {
        terminal.puts(Capability.cursor_normal);
        terminal.puts(Capability.exit_ca_mode);
        terminal.flush();
        terminal.setAttributes(found);
    }

    /** Stops the whole job, as the terminal would have. The shell that does it is stopped with it, and so ends after fg. */
    private void suspend() throws InterruptedException {
        giveBack();
        try {
            new ProcessBuilder("/bin/sh", "-c", "kill -s TSTP 0").start().waitFor();
        } catch (IOException noJobControl) {
            // Windows suspends nothing: the table goes on.
        }
        continued = true;
    }

    int height() {
        return terminal.getHeight();
    }

    int width() {
        return terminal.getWidth();
    }

    /** Draws what differs; all of it where the terminal has another size than before. */
    synchronized void show(Supplier<List<AttributedString>> lines) {
        if (restored) {
            return;
        }
        if (continued) {
            continued = false;
            take();
        }
        Size now = terminal.getSize();
        if (!now.equals(size)) {
            size = now;
            display.resize(now.getRows(), now.getColumns());
            display.reset();
            terminal.puts(Capability.clear_screen);
        }
        display.update(withLineEnds(lines.get()), 0);
    }

    /** Without them the terminal would be given one long line that wraps. One after the last would scroll. */
    private static List<AttributedString> withLineEnds(List<AttributedString> lines) {
        return IntStream.range(0, lines.size())
                .mapToObj(row -> row == lines.size() - 1
                        ? lines.get(row)
                        : AttributedString.join(AttributedString.EMPTY, lines.get(row), AttributedString.NEWLINE))
                .toList();
    }

    /** The key that was pressed within the time, if any; empty for good once the screen is given back. */
    OptionalInt pressed(long millis) throws IOException, InterruptedException {
        int key = isRestored() ? -1 : terminal.reader().read(millis);
        if (key > DISABLED && key == found.getControlChar(ControlChar.VSUSP)) {
            suspend();
        }
        return key < 0 ? OptionalInt.empty() : OptionalInt.of(key);
    }

    synchronized boolean isRestored() {
        return restored;
    }

    /** Past the terminal's own writer, which may be closed already while the process ends. */
    private synchronized void restoreAtEnd() {
        restored = true;
        System.out.print(sequence(Capability.cursor_normal) + sequence(Capability.exit_ca_mode));
        System.out.flush();
    }

    private String sequence(Capability capability) {
        String raw = terminal.getStringCapability(capability);
        return raw == null ? "" : Curses.tputs(raw);
    }

    @Override
    public void close() throws IOException {
        if (isEnding()) {
            return;
        }
        giveBack();
        terminal.close();
    }

    /** Whether the process ends already, so that restoring is the hook's. */
    private boolean isEnding() {
        try {
            return !Runtime.getRuntime().removeShutdownHook(restoring);
        } catch (IllegalStateException ending) {
            return true;
        }
    }
}
