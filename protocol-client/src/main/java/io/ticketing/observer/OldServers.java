package io.ticketing.observer;

import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.KeyText;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Recognises the servers and relays that are too old to be observed. They speak the same version of the observer
 * protocol, but have no journal, and some of them guess the connections that a force release relies on.
 */
final class OldServers {
    private static final String OLDEST_SUPPORTED = "0.6.0";
    private static final Pattern OLDER = Pattern.compile("0\\.[0-5]\\..*");

    private OldServers() {}

    /** Returns why the server cannot be observed, or empty if it can. A build without a version number is accepted. */
    static Optional<Problem> refusalOf(HostPort address, Welcome welcome) {
        String version = welcome.getServerVersion();
        return OLDER.matcher(version).matches()
                ? Optional.of(
                        Problem.of("observer.old", address, KeyText.escaped(version), ownVersion(), OLDEST_SUPPORTED))
                : Optional.empty();
    }

    private static String ownVersion() {
        return Objects.requireNonNullElse(OldServers.class.getPackage().getImplementationVersion(), "development");
    }
}
