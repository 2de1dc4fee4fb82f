package io.ticketing.client;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;

/**
 * The name by which the nodes of a cluster refer to one of them. The client may reach that node at a different address,
 * for example through a tunnel. It never connects to an address just because a redirect names it.
 */
sealed interface NodeName {
    /** Returns the configured address that has this name if the client's list is the same as the cluster's. */
    Optional<HostPort> guessAmong(List<HostPort> addresses);

    /** Returns the address that the name contains, if any. */
    Optional<HostPort> address();

    /** Returns false if the name is malformed, so that a search for the node is pointless. */
    boolean isValid();

    /** Describes the error that this node is the leader, and that no configured address has led to it. */
    Problem notFound();

    /** The name on wire protocol 0.3, which is the node's client address as the cluster's configuration spells it. */
    record Advertised(String text) implements NodeName {
        @Override
        public Optional<HostPort> guessAmong(List<HostPort> addresses) {
            return addresses.stream().filter(known -> known.isWrittenAs(text)).findFirst();
        }

        @Override
        public Optional<HostPort> address() {
            try {
                return Optional.of(HostPort.parse(text, HostPort.DEFAULT_CLIENT_PORT));
            } catch (IllegalArgumentException notAnAddress) {
                return Optional.empty();
            }
        }

        @Override
        public boolean isValid() {
            return address().isPresent();
        }

        @Override
        public Problem notFound() {
            return isValid() ? Problem.of("leader.unlisted", text) : Problem.of("leader.noaddress", text);
        }
    }

    /** The name on wire protocol 0.4, which is the node's index in the cluster's list of peers. */
    record Slot(int index) implements NodeName {
        @Override
        public Optional<HostPort> guessAmong(List<HostPort> addresses) {
            return index < addresses.size() ? Optional.of(addresses.get(index)) : Optional.empty();
        }

        @Override
        public Optional<HostPort> address() {
            return Optional.empty();
        }

        @Override
        public boolean isValid() {
            return true;
        }

        @Override
        public Problem notFound() {
            return Problem.of("leader.place", index);
        }
    }
}
