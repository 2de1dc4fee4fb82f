package io.ticketing.app.cli.base;

import io.ticketing.app.cli.base.terminal.StandardStreams;
import io.ticketing.app.operations.connection.tunnel.LoginNotice;
import io.ticketing.app.operations.connection.tunnel.TunnelPrompts;
import java.io.BufferedReader;
import java.io.Console;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Asks a tunnel's questions at the terminal. Like {@code ssh}, it finds the terminal even if the command's input or
 * output is redirected. Without a terminal it declines every question.
 */
final class TerminalPrompts implements TunnelPrompts {
    private static final File TERMINAL = new File("/dev/tty");

    /** The far host can write a prompt, so it must not be able to send escape sequences to the terminal. */
    private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}\\p{Cf}&&[^\\n]]");

    private final Consumer<String> warnings;
    private final Consumer<String> instructions;

    TerminalPrompts(Consumer<String> warnings, Consumer<String> instructions) {
        this.instructions = instructions;
        this.warnings = warnings;
    }

    @Override
    public Optional<String> secret(String prompt) {
        return ask(prompt, true);
    }

    @Override
    public boolean confirm(String question) {
        return ask(question.contains("yes/no") ? question : question.strip() + " (yes/no)", false)
                .filter(answer -> Set.of("yes", "y").contains(answer.strip().toLowerCase(Locale.ROOT)))
                .isPresent();
    }

    @Override
    public Optional<LoginNotice> openNotice() {
        return Optional.of(lines -> lines.forEach(instructions));
    }

    private Optional<String> ask(String text, boolean isSecret) {
        String prompt = CONTROLS.matcher(text).replaceAll("").strip() + " ";
        Optional<Console> console = Optional.ofNullable(System.console()).filter(Console::isTerminal);
        if (console.isPresent()) {
            return isSecret
                    ? console.map(terminal -> terminal.readPassword("%s", prompt))
                            .map(String::new)
                    : console.map(terminal -> terminal.readLine("%s", prompt));
        }
        try {
            return askAtDevice(prompt, isSecret);
        } catch (IOException none) {
            warnings.accept("The tunnel has a question, but there is no terminal to answer it in. Load the key into"
                    + " ssh-agent, and log in once with ssh to accept the host key. The question was: "
                    + prompt.strip());
            return Optional.empty();
        }
    }

    private static Optional<String> askAtDevice(String prompt, boolean isSecret) throws IOException {
        try (var in = new BufferedReader(
                        new InputStreamReader(new FileInputStream(TERMINAL), StandardStreams.inputCharset()));
                var out = new PrintStream(new FileOutputStream(TERMINAL), true, StandardStreams.errorCharset())) {
            if (isSecret) {
                return askWithoutEcho(prompt, in, out);
            }
            out.print(prompt);
            return Optional.ofNullable(in.readLine());
        }
    }

    private static Optional<String> askWithoutEcho(String prompt, BufferedReader in, PrintStream out)
            throws IOException {
        // The hook covers Ctrl-C at the prompt. It stays registered, because turning the echo on again does no harm.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stty("echo"), "terminal-echo"));
        if (!stty("-echo")) {
            throw new IOException("The terminal's echo cannot be turned off.");
        }
        try {
            out.print(prompt);
            return Optional.ofNullable(in.readLine());
        } finally {
            stty("echo");
            out.println();
        }
    }

    private static boolean stty(String setting) {
        try {
            Process stty = new ProcessBuilder("stty", setting)
                    .redirectInput(TERMINAL)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return stty.onExit().join().exitValue() == 0;
        } catch (IOException missing) {
            return false;
        }
    }
}
