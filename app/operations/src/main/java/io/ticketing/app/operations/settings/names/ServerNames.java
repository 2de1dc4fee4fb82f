package io.ticketing.app.operations.settings.names;

import io.ticketing.observer.ClientAddress;
import java.util.Optional;

/**
 * Provides the service and host names for the keys and clients of the server that a window currently shows. There are
 * no names initially. One thread changes them, and any thread may read them.
 */
public final class ServerNames implements NameLookup {
    private final ReverseDnsCache reverse;
    private volatile NameTable table = NameTable.EMPTY;
    private volatile NameTable builtIn = NameTable.EMPTY;
    private volatile boolean isLookupAllowed;

    /**
     * Creates an instance without names.
     *
     * @param reverse the reverse DNS cache, which is not used until lookups are allowed
     */
    public ServerNames(ReverseDnsCache reverse) {
        this.reverse = reverse;
    }

    /** Replaces the table that maps key prefixes and addresses to services. */
    public void use(NameTable next) {
        table = next;
    }

    /** Sets the names that apply while the user has set none, such as those of the demo's clients. */
    public void useBuiltIn(NameTable names) {
        builtIn = names;
    }

    public NameTable builtIn() {
        return builtIn;
    }

    private NameTable current() {
        NameTable own = table;
        return own.isEmpty() ? builtIn : own;
    }

    /** Sets whether client addresses may be sent to a DNS server for reverse lookups. */
    public void allowLookup(boolean isAllowed) {
        isLookupAllowed = isAllowed;
    }

    @Override
    public Optional<Service> ofKey(String key) {
        return current().ofKey(key);
    }

    @Override
    public Optional<Service> ofAddress(String address) {
        return current().ofAddress(address);
    }

    @Override
    public Optional<String> hostName(String address) {
        return isLookupAllowed
                ? AddressRange.address(ClientAddress.withoutName(address)).flatMap(reverse::of)
                : Optional.empty();
    }

    @Override
    public DeclaredKeys declared() {
        return current().declared();
    }

    @Override
    public boolean isEmpty() {
        return current().isEmpty() && !isLookupAllowed;
    }
}
