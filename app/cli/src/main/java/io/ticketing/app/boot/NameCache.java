package io.ticketing.app.boot;

import java.security.Security;
import java.util.Objects;

/**
 * Shortens the time for which Java caches host names, so that a node that comes back under its name with a new IP
 * address is found within seconds. Java's defaults are 30 s for an address and 10 s for a failed lookup. The settings
 * apply to the whole JVM, so only the program changes them and the library does not.
 */
final class NameCache {
    private static final String FOUND = "networkaddress.cache.ttl";
    private static final String NOT_FOUND = "networkaddress.cache.negative.ttl";

    /** The value that the JDK's own file {@code java.security} has for failed lookups. */
    private static final String JDK_NOT_FOUND_SECONDS = "10";

    private NameCache() {}

    /** Sets both times unless the user has chosen others. It has an effect only before the JVM's first lookup. */
    static void shorten() {
        if (Security.getProperty(FOUND) == null) {
            Security.setProperty(FOUND, System.getProperty("sun.net.inetaddr.ttl", "2"));
        }
        if (Objects.requireNonNullElse(Security.getProperty(NOT_FOUND), JDK_NOT_FOUND_SECONDS)
                .equals(JDK_NOT_FOUND_SECONDS)) {
            Security.setProperty(NOT_FOUND, System.getProperty("sun.net.inetaddr.negative.ttl", "1"));
        }
    }
}
