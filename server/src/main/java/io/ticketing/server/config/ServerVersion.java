package io.ticketing.server.config;

import java.util.Objects;

/** The version of this server. */
public final class ServerVersion {
    private ServerVersion() {}

    /** Returns the version from the jar's manifest, or "development" when running from class files. */
    public static String text() {
        return Objects.requireNonNullElse(ServerVersion.class.getPackage().getImplementationVersion(), "development");
    }
}
