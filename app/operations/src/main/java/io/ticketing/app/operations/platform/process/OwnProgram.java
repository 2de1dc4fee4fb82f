package io.ticketing.app.operations.platform.process;

import io.ticketing.app.operations.platform.foreign.ForeignLibrary;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Builds the commands that run this program in a child process, with the same Java and class path. */
public final class OwnProgram {
    /** The main class is given by name, because the module that contains it depends on this module. */
    private static final String MAIN_CLASS = "io.ticketing.app.boot.Main";

    /** The flags in these variables are among the parent's flags, and would otherwise reach the child unfiltered. */
    private static final Set<String> FLAG_VARIABLES = Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /**
     * Linux gives each thread a priority of its own, so it must be set before Java starts. The process stays in its parent's
     * session, because Linux shares the processor equally among sessions, whatever the priorities in them are.
     */
    private static final String YIELD =
            "trap '' HUP; { echo 1000 >/proc/$$/oom_score_adj; chrt -i -p 0 $$; } >/dev/null 2>&1; exec nice -n 19 \"$@\"";

    private static final int IDLE_PRIORITY_CLASS = 0x40;

    private OwnProgram() {}

    /** Returns a command with exactly these JVM flags. Its standard error is merged into its standard output. */
    public static ProcessBuilder with(List<String> flags, List<String> arguments) {
        List<String> command = new ArrayList<>();
        // The running executable may be a packaged launcher that accepts no JVM flags.
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(flags);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), MAIN_CLASS));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeAll(FLAG_VARIABLES);
        return builder;
    }

    /**
     * Does the same for a child that gets only idle processor time, and is killed first when memory runs out. On Windows, the
     * child must call {@link #yieldOnWindows} itself.
     */
    public static ProcessBuilder inBackground(List<String> flags, List<String> arguments) {
        ProcessBuilder builder = with(flags, arguments);
        LauncherVariables.undoIn(builder.environment());
        if (GuardedProcess.hasShell()) {
            builder.command().addAll(0, List.of("/bin/sh", "-c", YIELD, "ticketing"));
        }
        return builder;
    }

    /** Gives this process the lowest priority, if it runs on Windows. */
    public static void yieldOnWindows() {
        if (!GuardedProcess.hasShell()) {
            ForeignLibrary kernel = new ForeignLibrary("kernel32");
            var _ = kernel.returningNumber("SetPriorityClass", ValueLayout.ADDRESS, ValueLayout.JAVA_INT)
                    .number(kernel.returningAddress("GetCurrentProcess").address(), IDLE_PRIORITY_CLASS);
        }
    }
}
