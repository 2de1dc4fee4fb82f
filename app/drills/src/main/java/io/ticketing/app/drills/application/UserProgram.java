package io.ticketing.app.drills.application;

import io.ticketing.app.operations.platform.process.GuardedProcess;
import io.ticketing.shell.Shell;
import java.io.IOException;
import java.io.Reader;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The application or the check, running as a child process. It ends together with its children when it is closed, or
 * when this JVM ends in any way. Use it from one thread.
 */
final class UserProgram implements AutoCloseable {
    /** How much of the end of the output is kept for the report. */
    static final int MAX_OUTPUT_CHARS = 8_000;

    /** How long the program may take to end after SIGTERM. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    /** The guard kills the remaining processes after one second. This leaves room for a busy machine. */
    private static final Duration KILL_PATIENCE = Duration.ofSeconds(3);

    private static final Duration POLL = Duration.ofMillis(20);

    private final String text;
    private final GuardedProcess guarded;

    @SuppressWarnings("JdkObsolete") // One thread writes the output while another may read it.
    private final StringBuffer output = new StringBuffer();

    private final Thread reader;

    private UserProgram(String text, GuardedProcess guarded, Consumer<String> echo) {
        this.text = text;
        this.guarded = guarded;
        this.reader =
                Thread.ofPlatform().daemon().name("ticketing-drill-output").unstarted(() -> read(echo));
    }

    /**
     * Starts a program with its arguments.
     *
     * @param echo receives the program's output and errors as they arrive, on another thread
     */
    static UserProgram start(List<String> command, Map<String, String> variables, Consumer<String> echo)
            throws IOException {
        return start(Shell.POSIX.line(command), command, variables, echo);
    }

    /** Starts a command line in the system's shell. */
    static UserProgram startInShell(String line, Map<String, String> variables, Consumer<String> echo)
            throws IOException {
        List<String> shell =
                GuardedProcess.hasShell() ? List.of("/bin/sh", "-c", line) : List.of("cmd.exe", "/c", line);
        return start(line, shell, variables, echo);
    }

    private static UserProgram start(
            String text, List<String> command, Map<String, String> variables, Consumer<String> echo)
            throws IOException {
        UserProgram program = new UserProgram(text, GuardedProcess.start(command, variables, Optional.empty()), echo);
        program.reader.start();
        return program;
    }

    private void read(Consumer<String> echo) {
        char[] buffer = new char[4096];
        try (Reader in = guarded.process().inputReader()) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                output.append(buffer, 0, count).delete(0, Math.max(0, output.length() - MAX_OUTPUT_CHARS));
                echo.accept(new String(buffer, 0, count));
            }
        } catch (IOException expected) {
            // The stream was closed because the program has ended.
        }
    }

    ProcessHandle handle() {
        return guarded.process().toHandle();
    }

    boolean isRunning() {
        return guarded.process().isAlive();
    }

    /** Waits until the program ends by itself, or the time is up. */
    void await(Duration patience) throws InterruptedException {
        var _ = guarded.process().waitFor(patience);
    }

    /** Stops the program if it still runs, waits until its children have ended too, and returns how it ended. */
    CommandResult finish() throws InterruptedException {
        Process process = guarded.process();
        boolean hasExited = !process.isAlive();
        Set<ProcessHandle> family = new HashSet<>(process.descendants().toList());
        // Process.destroy would close the pipes, which loses the last output and makes the guard kill the program.
        process.toHandle().destroy();
        family.forEach(ProcessHandle::destroy);
        await(GRACE);
        guarded.close();
        family.add(process.toHandle());
        awaitEnd(family);
        return hasExited
                ? new CommandResult(text, CommandResult.Ending.EXITED, process.exitValue(), output.toString())
                : new CommandResult(text, CommandResult.Ending.STOPPED, 0, output.toString());
    }

    /** Waits for the output to end too, because an orphan is not among the descendants but still has the pipe open. */
    private void awaitEnd(Set<ProcessHandle> family) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + KILL_PATIENCE.toNanos();
        while ((reader.isAlive() || family.stream().anyMatch(ProcessHandle::isAlive))
                && System.nanoTime() - deadlineNanos < 0) {
            Thread.sleep(POLL);
        }
        // A child that has left the process group is out of the guard's reach.
        family.forEach(ProcessHandle::destroyForcibly);
    }

    @Override
    public void close() {
        guarded.close();
    }
}
