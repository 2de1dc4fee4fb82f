package io.ticketing.app.drills.application;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/** Runs the user's check, and tells a check that found a mistake from one that could not run. */
final class UserCheck {
    static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** The exit codes with which a POSIX shell reports a program that is not executable, or is missing. */
    private static final Set<Integer> NOT_STARTED = Set.of(126, 127);

    private UserCheck() {}

    /** Runs the command line in the system's shell, and stops it if it takes longer than the timeout. */
    static CommandResult run(String line, Map<String, String> variables, Duration timeout) throws InterruptedException {
        try (UserProgram check = UserProgram.startInShell(line, variables, _ -> {})) {
            check.await(timeout);
            CommandResult result = check.finish();
            return NOT_STARTED.contains(result.exitCode()) ? notStarted(line, result.output()) : result;
        } catch (IOException noShell) {
            return notStarted(line, noShell.toString());
        }
    }

    private static CommandResult notStarted(String line, String reason) {
        return new CommandResult(line, CommandResult.Ending.NOT_STARTED, 0, reason);
    }
}
