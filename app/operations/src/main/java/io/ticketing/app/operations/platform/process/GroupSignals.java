package io.ticketing.app.operations.platform.process;

import io.ticketing.app.operations.platform.foreign.ForeignLibrary;
import java.io.IOException;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Knows which processes of a child program have received this JVM's signals themselves, because they share its process
 * group. Passing such a signal on would interrupt their clean-up. This class is not thread-safe.
 */
final class GroupSignals implements AutoCloseable {
    /** systemd and {@code timeout} signal this process first, and the others within this time. */
    private static final Duration SPREAD = Duration.ofMillis(100);

    private static final Set<String> KEYBOARD_SIGNALS = Set.of("INT", "QUIT");

    // These are bits of the last hexadecimal digit in a signal mask of Linux.
    private static final int SIGINT_BIT = 0b010;
    private static final int SIGQUIT_BIT = 0b100;

    private final ReceivedSignals received = new ReceivedSignals();
    private final QuietQuit quit = new QuietQuit();
    private final ForeignLibrary.Function getpgid =
            ForeignLibrary.standard().returningNumber("getpgid", ValueLayout.JAVA_INT);
    private final SignalWitness witness;
    private final Set<ProcessHandle> listeners = new HashSet<>();
    private boolean hasMissedSignal;

    private GroupSignals(SignalWitness witness) {
        this.witness = witness;
    }

    /** Starts watching. Call it before starting the program. The result is empty on a system without a POSIX shell. */
    static Optional<GroupSignals> watch() throws IOException {
        return GuardedProcess.hasShell() && Executables.find("/bin/sh").isPresent()
                ? Optional.of(new GroupSignals(new SignalWitness()))
                : Optional.empty();
    }

    /** Notes that the program runs. It may have missed any signal before this call. */
    void programStarted() {
        hasMissedSignal = !witness.seen().isEmpty();
    }

    /**
     * Notes which of these processes and their descendants would receive Ctrl-C now. Afterwards it is too late to tell,
     * because a clean-up may begin by ignoring further signals.
     */
    void noteListeners(List<ProcessHandle> topmost) {
        listeners.removeIf(process -> !process.isAlive());
        Descendants.withRoots(topmost).stream()
                .filter(process -> !listeners.contains(process) && !ignoresKeyboard(process))
                .forEach(listeners::add);
    }

    /** Returns a test for whether the signals so far have reached the program or one of its orphans. */
    Predicate<ProcessHandle> reached(ProcessHandle program) throws InterruptedException {
        Set<String> own = received.names();
        if (!hasMissedSignal && !witness.seen().containsAll(own)) {
            Thread.sleep(SPREAD);
            hasMissedSignal = !witness.seen().containsAll(own);
        }
        Set<String> shared = witness.seen();
        if (hasMissedSignal || shared.isEmpty()) {
            return _ -> false;
        }
        boolean isFromKeyboard = KEYBOARD_SIGNALS.containsAll(shared);
        return process -> isInThisGroup(process)
                && (process.equals(program)
                        || !isFromKeyboard
                        || listeners.contains(process)
                        || !ignoresKeyboard(process));
    }

    private boolean isInThisGroup(ProcessHandle process) {
        return getpgid.number((int) process.pid()) == getpgid.number(0);
    }

    /**
     * A script makes the steps that it starts with {@code &} ignore both keyboard signals, but a JVM then handles
     * SIGQUIT anyway. A process that ignores only SIGINT is probably protecting its clean-up. Only Linux shows this.
     */
    private static boolean ignoresKeyboard(ProcessHandle process) {
        try {
            List<String> status =
                    Files.readAllLines(Path.of("/proc/" + process.pid() + "/status"), StandardCharsets.ISO_8859_1);
            return hasBit(status, "SigIgn:", SIGINT_BIT)
                    && (hasBit(status, "SigIgn:", SIGQUIT_BIT) || hasBit(status, "SigCgt:", SIGQUIT_BIT));
        } catch (IOException unknown) {
            return false;
        }
    }

    private static boolean hasBit(List<String> status, String mask, int bit) {
        return status.stream()
                .filter(line -> line.startsWith(mask))
                .anyMatch(line -> (Character.digit(line.charAt(line.length() - 1), 16) & bit) != 0);
    }

    @Override
    public void close() {
        witness.close();
        quit.close();
    }
}
