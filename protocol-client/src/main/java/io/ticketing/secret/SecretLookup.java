package io.ticketing.secret;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** The result of looking up a secret. Printing it never reveals the secret. */
public sealed interface SecretLookup {
    /**
     * The lookup succeeded, possibly with a warning for the user. The secret is {@link SecretText#NONE} if none was
     * configured.
     */
    record Found(SecretText secret, Optional<SecretNote> warning) implements SecretLookup {}

    /** The secret is configured incorrectly, or its file cannot be read. */
    record Refused(SecretNote problem) implements SecretLookup {}

    /**
     * Reads the secret from its environment variable or from the file. Setting both is an error, because one would be
     * ignored, and somebody might later change the ignored one.
     *
     * @param environment the environment variables, such as {@link System#getenv()}
     * @param file the configured file, if there is one
     */
    static SecretLookup of(SecretName name, Map<String, String> environment, Optional<SecretFile> file) {
        SecretText inVariable = SecretText.of(environment.getOrDefault(name.variable(), ""));
        if (file.isEmpty()) {
            return new Found(inVariable, paddingWarning(name, inVariable.reveal()));
        }
        return inVariable == SecretText.NONE
                ? file.get().read()
                : new Refused(new SecretNote(
                        file.get().source(),
                        "The " + name.title() + " is given twice, here and by " + name.variable()
                                + "; keep one of them."));
    }

    /** Warns if a variable holds another token than a file with the same content would. */
    private static Optional<SecretNote> paddingWarning(SecretName name, String value) {
        byte[] asInFile = SecretFile.trimmed(value).getBytes(StandardCharsets.UTF_8);
        return FinalLineBreak.isSameToken(value.getBytes(StandardCharsets.UTF_8), asInFile)
                ? Optional.empty()
                : Optional.of(new SecretNote(
                        name.variable(),
                        "The " + name.title() + " begins or ends with white space or an invisible character, which"
                                + " counts in a variable but not in a token file; remove it on the server and on all"
                                + " clients."));
    }

    /** Returns the file that the option names, or else the file that the environment names. */
    static Optional<SecretFile> fileOf(SecretName name, Optional<String> option, Map<String, String> environment) {
        return option.map(path -> new SecretFile(path, name.fileOption()))
                .or(() -> Optional.ofNullable(environment.get(name.fileVariable()))
                        .filter(path -> !path.isBlank())
                        .map(path -> new SecretFile(path, name.fileVariable())));
    }
}
