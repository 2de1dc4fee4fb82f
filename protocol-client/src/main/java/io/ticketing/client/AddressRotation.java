package io.ticketing.client;

import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Chooses the next address to connect to: the leader if it is known, and otherwise each address in turn. */
final class AddressRotation {
    private final List<HostPort> addresses;
    private final Map<HostPort, Integer> ipOffsets = new HashMap<>();
    private int next;

    AddressRotation(List<HostPort> addresses) {
        this.addresses = new ArrayList<>(addresses);
    }

    void add(HostPort address) {
        addresses.add(address);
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

    /** Selects the address if it is in the list. */
    void prefer(HostPort address) {
        if (addresses.contains(address)) {
            next = addresses.indexOf(address);
        }
    }

    /** Returns the number that selects which IP address of the host is tried first. */
    int ipOffset(HostPort address) {
        return ipOffsets.getOrDefault(address, 0);
    }

    /** Makes the next connection to the host start with the host's next IP address. */
    void skipIp(HostPort address) {
        ipOffsets.merge(address, 1, Integer::sum);
    }
}
