package io.ticketing.app.operations.analysis.client;

import io.ticketing.app.operations.state.clients.ClientId;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A program that requests keys, with all its connections and what its requests have revealed about it. Clients are
 * compared by identity. Times are from the local monotonic clock. This class is not thread-safe.
 */
public final class Client {
    private static final long NEVER = Long.MIN_VALUE;

    private final int number;
    private final String host;
    private String address;
    private long owner;
    private @Nullable Client mergedInto;
    private long acquires;
    private long grants;
    private int openWaits;
    private boolean isConcurrent;
    private boolean queuesBehindItself;
    private boolean sharesOwnersWithOtherHosts;
    private long lastAcquireNanos = NEVER;
    private long lastRequestNanos = NEVER;
    private long disconnectedNanos = NEVER;
    private boolean wasDisconnectSeen;

    Client(int number, String address, long owner) {
        this.number = number;
        this.host = ClientId.hostOf(address);
        this.address = address;
        this.owner = owner;
    }

    /**
     * Returns the client that this one was merged into when both turned out to be one program, or this client if it was
     * never merged.
     */
    public Client current() {
        Client client = this;
        while (client.mergedInto != null) {
            client = client.mergedInto;
        }
        return client;
    }

    void mergeInto(Client other) {
        mergedInto = other;
        other.acquires += acquires;
        other.grants += grants;
        other.noteRequest(lastRequestNanos);
        other.openWaits += openWaits;
        other.isConcurrent |= isConcurrent;
        other.queuesBehindItself |= queuesBehindItself;
    }

    /** Returns a number that no other client of the same server has. */
    public int number() {
        return number;
    }

    /** Returns the client's host, or an empty string if the server has never reported an address for it. */
    public String host() {
        return host;
    }

    /** Returns the {@code host:port} of the client's newest connection, or an empty string if none is known. */
    public String address() {
        return address;
    }

    void connectedFrom(String newAddress, long newOwner) {
        address = newAddress;
        owner = newOwner;
    }

    /** Returns an immutable description of this client that other threads may use. */
    public ClientSnapshot snapshot() {
        return new ClientSnapshot(number, address, 0, owner, 1, subject(owner, 0, address));
    }

    /**
     * Returns the host, connection or group of owner ids whose timeline shows as much as possible of this client and
     * nothing of other clients.
     */
    Subject subject(long ownerOfRequest, long connection, String addressOfRequest) {
        Subject.OfOwner series = new Subject.OfOwner(ownerOfRequest);
        if (sharesOwnersWithOtherHosts) {
            return new Subject.OfAddress(host);
        }
        return series.isSeries() || connection == 0 ? series : new Subject.OfConnection(connection, addressOfRequest);
    }

    void noteSharedOwners() {
        sharesOwnersWithOtherHosts = true;
    }

    /**
     * Returns whether another host sends owner ids with the same upper 32 bits as this client, as forked workers do.
     * Those bits normally identify one client.
     */
    public boolean sharesOwnersWithOtherHosts() {
        return sharesOwnersWithOtherHosts;
    }

    /**
     * Records an acquire. The acquire shows that the client is alive, and that it has several threads if it is also
     * waiting.
     */
    public void noteAcquire(long atNanos) {
        acquires++;
        noteRequest(atNanos);
        lastAcquireNanos = Math.max(lastAcquireNanos, atNanos);
        isConcurrent |= openWaits > 0;
    }

    /** Records the time of an acquire or a release. */
    public void noteRequest(long atNanos) {
        lastRequestNanos = Math.max(lastRequestNanos, atNanos);
    }

    /** Returns when the client was last seen to acquire or release any key. */
    public OptionalLong lastRequestNanos() {
        return lastRequestNanos == NEVER ? OptionalLong.empty() : OptionalLong.of(lastRequestNanos);
    }

    /** Records a release that the client sent itself. */
    public void noteRelease() {
        isConcurrent |= openWaits > 0;
    }

    /**
     * Records a grant.
     *
     * @param afterItself whether the key was handed over by a release from this same client
     */
    public void noteGrant(boolean afterItself) {
        grants++;
        queuesBehindItself |= afterItself;
    }

    /** Records that a wait began (+1) or ended (-1). */
    public void noteWaits(int change) {
        openWaits += change;
    }

    /**
     * Records that a connection on which the client holds a key has closed.
     *
     * @param wasSeen false if the connection was already closed when observation began
     */
    public void noteDisconnect(long atNanos, boolean wasSeen) {
        if (!isDisconnected()) {
            disconnectedNanos = atNanos;
            wasDisconnectSeen = wasSeen;
        }
    }

    /**
     * Takes back a disconnect that the end of a term may have caused. A client that has already asked the next leader
     * for a key left for a reason of its own.
     */
    public void forgetDisconnect(long earliestNanos, long nextTermNanos) {
        if (disconnectedNanos >= earliestNanos && lastAcquireNanos < nextTermNanos) {
            disconnectedNanos = NEVER;
            wasDisconnectSeen = false;
        }
    }

    /** Returns how many acquires of this client were seen. */
    public long acquires() {
        return acquires;
    }

    /** Returns how many grants to this client were seen. */
    public long grants() {
        return grants;
    }

    /** Returns how many requests of this client are queued. */
    public int openWaits() {
        return openWaits;
    }

    /**
     * Returns whether the client has sent a request while another of its requests was waiting. A single thread cannot
     * do that.
     */
    public boolean isConcurrent() {
        return isConcurrent;
    }

    /** Returns whether a key was ever handed over from one thread of this client to another. */
    public boolean queuesBehindItself() {
        return queuesBehindItself;
    }

    /** Returns whether one of the client's connections has closed and the client has sent no acquire since. */
    public boolean isDisconnected() {
        return disconnectedNanos != NEVER && lastAcquireNanos <= disconnectedNanos;
    }

    /**
     * Returns when the client was last found to be disconnected, or {@link Long#MIN_VALUE} if it never was.
     */
    public long disconnectedNanos() {
        return disconnectedNanos;
    }

    /** Returns whether {@link #disconnectedNanos} is the actual time of the disconnect rather than an upper bound. */
    public boolean wasDisconnectSeen() {
        return wasDisconnectSeen;
    }
}
