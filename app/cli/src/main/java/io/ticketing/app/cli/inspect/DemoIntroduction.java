package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.terminal.TerminalText;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.protocol.HostPort;
import io.ticketing.shell.Shell;
import java.util.ArrayList;
import java.util.List;

/** Tells a newcomer in a terminal what the demo is, and what to try first. */
final class DemoIntroduction {
    private static final String INDENT = "  ";
    private static final String CONTINUED = " \\";

    private final Target target;
    private final Shell shell = Shell.local();

    DemoIntroduction(Target target) {
        this.target = target;
    }

    /** Returns lines of at most this width. A command that is too long goes on in the next line, as a shell expects. */
    List<String> lines(int columns) {
        List<String> lines = new ArrayList<>(TerminalText.wrapped(
                "The demo's clients are simulated. Try this first, in another terminal:", columns));
        lines.addAll(command("ticketing diagnose" + serverOption() + observerOption(), columns));
        lines.addAll(command("ticketing acquire a-key" + serverOption(), columns));
        return lines;
    }

    private String serverOption() {
        return target.client().equals(HostPort.DEFAULT)
                ? ""
                : " " + shell.line("--server", target.clientText().replace(" ", ""));
    }

    private String observerOption() {
        return target.observer().equals(target.client().observerByConvention())
                ? ""
                : " " + shell.line("--observer", target.observerText().replace(" ", ""));
    }

    private List<String> command(String text, int columns) {
        if (shell != Shell.POSIX) {
            // cmd.exe and PowerShell continue a line with different characters.
            return List.of(INDENT + text);
        }
        List<String> parts = TerminalText.wrapped(text, columns - INDENT.length() - CONTINUED.length());
        return String.join(CONTINUED + "\n", parts).lines().map(INDENT::concat).toList();
    }
}
