package io.ticketing.secret;

/** The secrets of a server, with the names of the variables, settings and options that configure them. */
public enum SecretName {
    /** The token with which clients authenticate. */
    CLIENT_TOKEN("client token"),
    /** The token with which observers authenticate. */
    OBSERVER_TOKEN("observer token"),
    /** The token with which a monitor writes the journal. */
    MONITOR_TOKEN("monitor token");

    private final String title;

    SecretName(String title) {
        this.title = title;
    }

    /** Returns the name to use in messages, such as "client token". */
    public String title() {
        return title;
    }

    /** Returns the name of the environment variable that holds the secret itself. */
    public String variable() {
        return "TICKETING_" + name();
    }

    /** Returns the name of the environment variable that holds the path of the secret's file. */
    public String fileVariable() {
        return variable() + "_FILE";
    }

    /** Returns the name of the setting for the secret's file, such as {@code client-token-file}. */
    public String fileSetting() {
        return title.replace(' ', '-') + "-file";
    }

    /** Returns the command-line option for the secret's file, such as {@code --client-token-file}. */
    public String fileOption() {
        return "--" + fileSetting();
    }
}
