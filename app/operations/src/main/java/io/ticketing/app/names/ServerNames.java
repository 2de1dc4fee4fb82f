package io.ticketing.app.names;

import java.util.List;
import java.util.Optional;

/** The names of whichever server a window shows: none at first. One thread changes them, any may ask. */
public final class ServerNames implements Names {
    private final ReverseNames reverse;
    private volatile NameTable table = NameTable.EMPTY;
    private volatile boolean isLookupAllowed;

    /** @param reverse not asked until that is allowed */
    public ServerNames(ReverseNames reverse) {
        this.reverse = reverse;
    }

    /** Answers by this table from now on. */
    public void use(NameTable next) {
        table = next;
    }

    /** Whether the addresses of clients may be told to a name server. */
    public void allowLookup(boolean isAllowed) {
        isLookupAllowed = isAllowed;
    }

    @Override
    public Optional<Service> ofKey(String key) {
        return table.ofKey(key);
    }

    @Override
    public Optional<Service> ofAddress(String address) {
        return table.ofAddress(address);
    }

    @Override
    public Optional<String> hostName(String address) {
        return isLookupAllowed ? AddressRange.address(address).flatMap(reverse::of) : Optional.empty();
    }

    @Override
    public List<String> prefixes() {
        return table.prefixes();
    }

    @Override
    public boolean isEmpty() {
        return table.isEmpty() && !isLookupAllowed;
    }
}
