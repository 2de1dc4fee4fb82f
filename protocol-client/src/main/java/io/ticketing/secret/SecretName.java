package io.ticketing.secret;

import java.util.Arrays;
import java.util.Optional;

/** The secrets of a server, and what people call the places that they may be given at. */
public enum SecretName {
    /** What clients must know. */
    CLIENT_TOKEN("client token"),
    /** What observers must know. */
    OBSERVER_TOKEN("observer token");

    private final String title;

    SecretName(String title) {
        this.title = title;
    }

    /** In a sentence: "client token". */
    public String title() {
        return title;
    }

    /** The environment variable that holds the secret itself. */
    public String variable() {
        return "TICKETING_" + name();
    }

    /** The environment variable that names a file. */
    public String fileVariable() {
        return variable() + "_FILE";
    }

    /** The setting of a configuration file that names a file: "client-token-file". */
    public String fileSetting() {
        return title.replace(' ', '-') + "-file";
    }

    /** The option that names a file: "--client-token-file". */
    public String fileOption() {
        return "--" + fileSetting();
    }

    /** The secret whose file this setting names. */
    public static Optional<SecretName> ofFileSetting(String setting) {
        return Arrays.stream(values())
                .filter(name -> name.fileSetting().equals(setting))
                .findFirst();
    }
}
