package io.ticketing.app.cli.base;

import io.ticketing.app.operations.platform.process.Executables;
import io.ticketing.app.operations.platform.process.LauncherVariables;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds command lines with {@code -- COMMAND} that are valid, but probably do not do what their author meant. */
public final class CommandMistakes {
    /** Matches what shells put in place of {@code <(…)}, also as the value of an option. */
    private static final Pattern EXTRA_DESCRIPTOR = Pattern.compile("(\\S*[=@])?/(dev|proc/self)/fd/([3-9]|\\d{2,})");

    private CommandMistakes() {}

    /**
     * Returns the warnings for an acquire.
     *
     * @param arguments the whole command line
     */
    public static Stream<String> ofAcquire(List<String> arguments, Key key, List<String> command) {
        return Stream.concat(missingWord(arguments, key, command), ofCommand(command));
    }

    /** Returns the warnings about what the command will not inherit. */
    public static Stream<String> ofCommand(List<String> command) {
        return Stream.concat(lostDescriptors(command), lostVariables(command));
    }

    private static Stream<String> lostVariables(List<String> command) {
        if (command.isEmpty() || !LauncherVariables.areIncomplete(System.getenv())) {
            return Stream.empty();
        }
        return Stream.of(command.getFirst() + " does not get all variables with names such as a.b, because together"
                + " they exceed the limit of 90 kB. Give the large ones names of only letters, digits and _.");
    }

    /** A shell removes an unquoted variable that is empty, so the next word takes its place. */
    private static Stream<String> missingWord(List<String> arguments, Key key, List<String> command) {
        if (!arguments.contains("--")) {
            return Stream.empty();
        }
        int wordsAfterDashes = arguments.size() - arguments.indexOf("--") - 1;
        if (wordsAfterDashes > command.size() && isProgram(key.text())) {
            return Stream.of(
                    "there is no key before --, so the program " + key
                            + " is locked as the key and is not run. Put the key before --, and check that its variable is set.");
        }
        if (wordsAfterDashes == 0 && command.isEmpty()) {
            return Stream.of("there is no command after --, so nothing is run and " + key
                    + " stays locked. Check that the command's variable is set.");
        }
        return Stream.empty();
    }

    private static boolean isProgram(String name) {
        return Executables.find(name).or(() -> Executables.find(name + ".exe")).isPresent();
    }

    /** Returns a warning for each argument that names a file descriptor which Java closes in a child process. */
    private static Stream<String> lostDescriptors(List<String> command) {
        return command.stream()
                .filter(EXTRA_DESCRIPTOR.asMatchPredicate())
                .map(argument -> command.getFirst() + " cannot use " + argument
                        + ", because file descriptors above 2 are not passed on. Use a file, or move the redirection"
                        + " into the command, as in bash -c 'cat <(date)'.");
    }
}
