package io.ticketing.secret;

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
            return new Found(inVariable, Optional.empty());
        }
        return inVariable == SecretText.NONE
                ? file.get().read()
                : new Refused(new SecretNote(
                        file.get().source(),
                        "The " + name.title() + " is given twice, here and by " + name.variable()
                                + "; keep one of them."));
    }

    /** Returns the file that the option names, or else the file that the environment names. */
    static Optional<SecretFile> fileOf(SecretName name, Optional<String> option, Map<String, String> environment) {
        return option.map(path -> new SecretFile(path, name.fileOption()))
                .or(() -> Optional.ofNullable(environment.get(name.fileVariable()))
                        .filter(path -> !path.isBlank())
                        .map(path -> new SecretFile(path, name.fileVariable())));
    }
}
