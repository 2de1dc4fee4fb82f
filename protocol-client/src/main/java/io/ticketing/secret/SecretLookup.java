package io.ticketing.secret;

import java.util.Map;
import java.util.Optional;

/** What became of looking for a secret. Nothing in it shows the secret. */
public sealed interface SecretLookup {
    /** It was given at one place, or at none ({@link SecretText#NONE}); perhaps with something to tell people. */
    record Found(SecretText secret, Optional<SecretNote> warning) implements SecretLookup {}

    /** What was said cannot be followed. */
    record Refused(SecretNote problem) implements SecretLookup {}

    /**
     * Looks at the variable and at the file. Both at once are refused: one of them would be forgotten, and be the one
     * that somebody changes.
     *
     * @param environment such as {@link System#getenv()}
     * @param file the one that was named, if any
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

    /** The file that this option names, or else the one that the environment names. */
    static Optional<SecretFile> fileOf(SecretName name, Optional<String> option, Map<String, String> environment) {
        return option.map(path -> new SecretFile(path, name.fileOption()))
                .or(() -> Optional.ofNullable(environment.get(name.fileVariable()))
                        .filter(path -> !path.isBlank())
                        .map(path -> new SecretFile(path, name.fileVariable())));
    }
}
