package io.ticketing.app.drills.application;

import io.ticketing.app.operations.platform.process.Executables;
import io.ticketing.app.operations.platform.process.GuardedProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs the user's check, and tells a check that found a mistake from one that could not run. */
public final class UserCheck {
    static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** The exit codes with which a POSIX shell reports a program that is not executable, or is missing. */
    private static final Set<Integer> NOT_STARTED = Set.of(126, 127);

    /** Matches the first program of a line, if the shell takes its name literally and looks on the usual PATH. */
    private static final Pattern FIRST_PROGRAM =
            Pattern.compile("\\s*+(?:(?!PATH=)[A-Za-z_]\\w*=[\\w@%+=:,./-]*+[ \\t]++)*+"
                    + "(?<quote>['\"]?)(?<name>[\\w./][\\w@+,./-]*+)\\k<quote>(?=$|[\\s;|&])(?!\\s*\\()");

    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(5);

    private UserCheck() {}

    /** Returns the first program of the command line if it does not exist now. Nothing of the line is run. */
    public static Optional<String> missingProgram(String line) throws InterruptedException {
        Matcher first = FIRST_PROGRAM.matcher(line);
        if (!GuardedProcess.hasShell() || !first.lookingAt()) {
            return Optional.empty();
        }
        String name = first.group("name");
        boolean isMissing = Executables.find(name).isEmpty() && (name.contains("/") || !isKnownToTheShell(name));
        return isMissing ? Optional.of(name) : Optional.empty();
    }

    /** Only the shell knows its keywords and its built-in commands. */
    private static boolean isKnownToTheShell(String name) throws InterruptedException {
        return !run("command -v " + name + " || exit 1", Map.of(), LOOKUP_TIMEOUT)
                .hasFailed();
    }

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
