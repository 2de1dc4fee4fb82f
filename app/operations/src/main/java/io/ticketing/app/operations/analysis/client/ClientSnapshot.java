package io.ticketing.app.operations.analysis.client;

import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.clients.ClientId;

/**
 * An immutable description of a {@link Client}, for views. One client may send the requests of several threads, so two
 * of its requests need not come from the same thread.
 *
 * @param number distinguishes the client from the other clients of the same server
 * @param address the {@code host:port} of one of its requests; empty if no address is known
 * @param connection the connection of that request, or 0 if it is closed or unknown
 * @param owner the unsigned owner id that the client sent with that request
 * @param owners the number of different owner ids among the client's current holds and waits. Only the graph of waiting
 *     clients counts them
 * @param subject the host, connection or group of owner ids whose timeline shows the most of this client
 */
public record ClientSnapshot(int number, String address, long connection, long owner, int owners, Subject subject) {

    /**
     * Returns the client's name with its address. If no address is known, returns the owner id from its request
     * instead.
     */
    public String name(NameLookup lookup) {
        return address.isEmpty() ? SubjectNames.name(new Subject.OfOwner(owner)) : lookup.client(address);
    }

    /**
     * Returns the client's host, or the owner id from its request if no address is known. Messages omit the port
     * because one program uses several ports.
     */
    public String host() {
        return address.isEmpty() ? SubjectNames.name(new Subject.OfOwner(owner)) : ClientId.hostOf(address);
    }

    /** Returns what a link to this client leads to: its host, or its timeline if no address is known. */
    public Subject details() {
        return address.isEmpty() ? subject : new Subject.OfAddress(ClientId.hostOf(address));
    }

    /** Returns this description with another subject for its timeline. */
    public ClientSnapshot about(Subject other) {
        return new ClientSnapshot(number, address, connection, owner, owners, other);
    }
}
