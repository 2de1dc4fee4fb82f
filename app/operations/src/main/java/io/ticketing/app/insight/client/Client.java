package io.ticketing.app.insight.client;

import org.jspecify.annotations.Nullable;

/**
 * A program that asks for keys, with all its connections, and what its requests have shown about it. Two clients are the same if they are
 * the same object. Instants are of the local monotonic clock. One thread at a time.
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
    private long disconnectedNanos = NEVER;
    private boolean wasDisconnectSeen;

    Client(int number, String address, long owner) {
        this.number = number;
        this.host = Subject.hostOf(address).host();
        this.address = address;
        this.owner = owner;
    }

    /** Returns this client, or the one that it has since turned out to be a part of. */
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
        other.openWaits += openWaits;
        other.isConcurrent |= isConcurrent;
        other.queuesBehindItself |= queuesBehindItself;
    }

    /** Returns a number that no other client of the same server has. */
    public int number() {
        return number;
    }

    /** Returns its host, or an empty text if the server has never named an address. */
    public String host() {
        return host;
    }

    /** Returns the {@code host:port} of its newest connection, or an empty text. */
    public String address() {
        return address;
    }

    void connectedFrom(String newAddress, long newOwner) {
        address = newAddress;
        owner = newOwner;
    }

    /** Returns an immutable description of it, for other threads. */
    public Party party() {
        return new Party(number, address, 0, owner, 1, subject(owner, 0, address));
    }

    /** Chooses the subject whose time line shows most of this client, and nothing of another. */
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

    /** Returns whether another host uses owners of its series, as forked workers do. */
    public boolean sharesOwnersWithOtherHosts() {
        return sharesOwnersWithOtherHosts;
    }

    /** Notes an acquire. A client that sends one is alive, and has several threads if it is also waiting. */
    public void noteAcquire(long atNanos) {
        acquires++;
        lastAcquireNanos = Math.max(lastAcquireNanos, atNanos);
        isConcurrent |= openWaits > 0;
    }

    /** Notes a release by the client itself. */
    public void noteRelease() {
        isConcurrent |= openWaits > 0;
    }

    /** Notes a grant; {@code afterItself} says that it was handed the key by its own release. */
    public void noteGrant(boolean afterItself) {
        grants++;
        queuesBehindItself |= afterItself;
    }

    /** Notes that a wait began (+1) or ended (-1). */
    public void noteWaits(int change) {
        openWaits += change;
    }

    /**
     * Notes that a connection through which it holds a key has closed.
     *
     * @param wasSeen false if the connection was closed already when observing began
     */
    public void noteDisconnect(long atNanos, boolean wasSeen) {
        if (!isDisconnected()) {
            disconnectedNanos = atNanos;
            wasDisconnectSeen = wasSeen;
        }
    }

    /** Returns how many of its acquires were seen. */
    public long acquires() {
        return acquires;
    }

    /** Returns how many of its grants were seen. */
    public long grants() {
        return grants;
    }

    /** Returns how many of its requests are in a queue. */
    public int openWaits() {
        return openWaits;
    }

    /** Returns whether it has sent a request while another one waited, which a single thread cannot do. */
    public boolean isConcurrent() {
        return isConcurrent;
    }

    /** Returns whether one of its threads has ever got a key from another. */
    public boolean queuesBehindItself() {
        return queuesBehindItself;
    }

    /** Returns whether a connection of it has closed, and it has not asked for a key since. */
    public boolean isDisconnected() {
        return disconnectedNanos != NEVER && lastAcquireNanos <= disconnectedNanos;
    }

    /** Returns when it was found disconnected. The value means something only while {@link #isDisconnected}. */
    public long disconnectedNanos() {
        return disconnectedNanos;
    }

    /** Returns whether {@link #disconnectedNanos} is the time of the disconnect, and not only an upper bound. */
    public boolean wasDisconnectSeen() {
        return wasDisconnectSeen;
    }
}
