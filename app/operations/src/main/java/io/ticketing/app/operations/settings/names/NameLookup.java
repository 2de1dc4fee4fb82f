package io.ticketing.app.operations.settings.names;

import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ExplainedReleases;
import io.ticketing.observer.ClientAddress;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.Optional;

/**
 * Looks up the service that a key or a client address belongs to, and the host name of an address. An address may begin with the name of the client's token ({@link ClientAddress}). The methods are
 * thread-safe and never block. Results may change over time, so views look them up again each time they refresh.
 */
public interface NameLookup {
    /** Returns the service with the longest prefix that matches the key, or else with the first such pattern. */
    Optional<Service> ofKey(String key);

    /**
     * Returns the service that is named like the client's token, or else the service with the narrowest range that
     * contains the client's {@code host:port} or host.
     */
    Optional<Service> ofAddress(String address);

    /**
     * Returns the reverse DNS name of this {@code host:port} or host, if lookups are allowed and the name has already
     * been resolved.
     */
    Optional<String> hostName(String address);

    /** Returns what the analysis needs to know about keys. */
    DeclaredKeys declared();

    /** Returns the rows behind these names, to pass them on to other readers. */
    default NameTable table() {
        return NameTable.EMPTY;
    }

    /** Returns whether there are no names to look up: no services are configured, and reverse DNS lookups are off. */
    boolean isEmpty();

    /** Returns whether this {@code host:port} is a connection of the console that shows it. A host alone never is. */
    default boolean isOwn(String address) {
        return false;
    }

    /** Returns who has forced releases and why, as far as the journal of the shown server tells. */
    default ExplainedReleases releases() {
        return ExplainedReleases.NONE;
    }

    /** Returns whether the text is for other readers than the operator; see {@link ExportedNames}. */
    default boolean isForOthers() {
        return false;
    }

    /** Formats the holder of a lock that is known to be the console's own, even if the server has lost its address. */
    default String ownClient(String address) {
        return isOwn(address) ? client(address) : ownName();
    }

    private static String ownName() {
        return Texts.forPackageOf(NameLookup.class).text("you");
    }

    /**
     * Returns the name of the client's token, which the server has verified. Without one, returns the service name of
     * the {@code host:port} or host, or else its reverse DNS name. The console itself is called "you".
     */
    default Optional<String> clientName(String address) {
        if (isOwn(address)) {
            return Optional.of(ownName());
        }
        String tokenName = ClientAddress.tokenName(address);
        return tokenName.isEmpty()
                ? ofAddress(address).map(Service::name).or(() -> hostName(address))
                : Optional.of(tokenName);
    }

    /**
     * Formats a client for display with its {@linkplain #clientName name}, as in "billing (10.0.3.7:4000)". Without a
     * name, returns only the address.
     */
    default String client(String address) {
        String shown = KeyText.escaped(ClientAddress.withoutName(address));
        return clientName(address).map(name -> name + " (" + shown + ")").orElse(shown);
    }

    /**
     * Formats a key for display with its service, as in "payment:77 (billing)". Without a service, returns only the
     * key.
     */
    default String key(Key key) {
        String shown = KeyText.escaped(key);
        return ofKey(key.text())
                .map(service -> shown + " (" + service.name() + ")")
                .orElse(shown);
    }
}
