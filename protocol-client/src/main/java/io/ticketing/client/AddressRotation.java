package io.ticketing.client;

import io.ticketing.protocol.HostPort;
import java.util.List;

/** Chooses the next address to connect to: the leader if it is known, and otherwise each address in turn. */
final class AddressRotation {
    private final List<HostPort> addresses;
    private int next;

    AddressRotation(List<HostPort> addresses) {
        this.addresses = List.copyOf(addresses);
    }

    int size() {
        return addresses.size();
    }

    HostPort current() {
        return addresses.get(next);
    }

    /** Advances to the next address, unless an address other than the failed one is already selected. */
    void skip(HostPort failed) {
        if (current().equals(failed)) {
            next = (next + 1) % addresses.size();
        }
    }

    /** Selects the address that a server named. Returns false if that address is not in the list. */
    boolean prefer(String leader) {
        for (int i = 0; i < addresses.size(); i++) {
            if (addresses.get(i).isWrittenAs(leader)) {
                next = i;
                return true;
            }
        }
        return false;
    }
}
