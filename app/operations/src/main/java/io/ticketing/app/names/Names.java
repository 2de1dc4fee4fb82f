package io.ticketing.app.names;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Optional;

/** Who is behind keys and addresses. Answers at once, on any thread; an answer may change, so views ask at each tick. */
public interface Names {
    /** By the longest prefix that the key has. */
    Optional<Service> ofKey(String key);

    /** By the narrowest range that holds this {@code host:port} or host. */
    Optional<Service> ofAddress(String address);

    /** The reverse name of this {@code host:port} or host, where that is allowed and known by now. */
    Optional<String> hostName(String address);

    /** Returns the key prefixes that have a name. */
    List<String> prefixes();

    /** Whether nothing can have a name. */
    boolean isEmpty();

    /** The service of this {@code host:port} or host, or else its reverse name. */
    default Optional<String> clientName(String address) {
        return ofAddress(address).map(Service::name).or(() -> hostName(address));
    }

    /** A client as it is shown: "billing (10.0.3.7:4000)", by service or else reverse name; the address without either. */
    default String client(String address) {
        String shown = KeyText.escaped(address);
        return clientName(address).map(name -> name + " (" + shown + ")").orElse(shown);
    }

    /** A key as it is shown: "payment:77 (billing)", or the key alone. */
    default String key(Key key) {
        String shown = KeyText.escaped(key);
        return ofKey(key.text())
                .map(service -> shown + " (" + service.name() + ")")
                .orElse(shown);
    }
}
