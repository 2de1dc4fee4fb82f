package io.ticketing.app.operations.settings.names;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.ExplainedReleases;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.OwnAddresses;
import io.ticketing.observer.ClientAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Provides the service and host names for the keys and clients of the server that a window currently shows. There are
 * no names initially. One thread changes them, and any thread may read them.
 */
public final class ServerNames implements NameLookup {
    private final ReverseDnsCache reverse;
    private final OwnAddresses own = new OwnAddresses();
    private OwnNames saved = OwnNames.NONE;
    private volatile SharedNames shared = SharedNames.NONE;
    private volatile NameTable builtIn = NameTable.EMPTY;
    private volatile NameTable current = NameTable.EMPTY;
    private volatile ExplainedReleases releases = ExplainedReleases.NONE;
    private volatile boolean isLookupAllowed;
    private Consumer<DeclaredKeys> listener = _ -> {};

    /** The server whose names have been read. It is guarded by {@code this}. */
    private Optional<Target> readFor = Optional.empty();

    /**
     * Creates an instance without names.
     *
     * @param reverse the reverse DNS cache, which is not used until lookups are allowed
     */
    public ServerNames(ReverseDnsCache reverse) {
        this.reverse = reverse;
    }

    /** Replaces the user's own table. */
    public void use(OwnNames next) {
        saved = next;
        combine();
    }

    /** Replaces the monitor's table. */
    public synchronized void useShared(SharedNames next) {
        shared = next;
        combine();
        notifyAll();
    }

    public SharedNames shared() {
        return shared;
    }

    /** Sets the table of a saved incident or of the demo. */
    public void useBuiltIn(NameTable names) {
        if (!names.equals(builtIn)) {
            builtIn = names;
            combine();
        }
    }

    @Override
    public NameTable table() {
        return current;
    }

    public NameTable builtIn() {
        return builtIn;
    }

    private void combine() {
        DeclaredKeys before = declared();
        current = saved.over(shared.table(), builtIn);
        if (!before.equals(declared())) {
            listener.accept(declared());
        }
    }

    /** Sets the listener that gets the declarations, now and whenever they change. */
    public void onDeclared(Consumer<DeclaredKeys> next) {
        listener = next;
        next.accept(declared());
    }

    /** Sets the server whose names have been read, as far as that was possible, or none while they are being read. */
    public synchronized void setReadFor(Optional<Target> server) {
        readFor = server;
        notifyAll();
    }

    /** Waits until the names of this server have been read, but no longer than the timeout. */
    public void awaitReadFor(Target server, Duration timeout) throws InterruptedException {
        await(() -> readFor.filter(server::isSameServerAs).isPresent(), timeout);
    }

    /** Waits until the monitor's table is that of the present journal, but no longer than the timeout. */
    public void awaitShared(Supplier<Journal> journal, Duration timeout) throws InterruptedException {
        await(() -> shared.entry().equals(SharedNames.entryIn(journal.get())), timeout);
    }

    private synchronized void await(BooleanSupplier condition, Duration timeout) throws InterruptedException {
        long endNanos = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean() && endNanos - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
        }
    }

    /** Sets whether client addresses may be sent to a DNS server for reverse lookups. */
    public void allowLookup(boolean isAllowed) {
        isLookupAllowed = isAllowed;
    }

    @Override
    public Optional<Service> ofKey(String key) {
        return current.ofKey(key);
    }

    @Override
    public Optional<Service> ofAddress(String address) {
        return current.ofAddress(address);
    }

    @Override
    public Optional<String> hostName(String address) {
        return isLookupAllowed
                ? AddressRange.address(ClientAddress.withoutName(address)).flatMap(reverse::of)
                : Optional.empty();
    }

    /** Returns the addresses that are called "you". The window keeps them up to date. */
    public OwnAddresses own() {
        return own;
    }

    /** Takes the names of those who have forced releases from this journal. */
    public void follow(Journal journal) {
        releases = releases.following(journal);
    }

    @Override
    public ExplainedReleases releases() {
        return releases;
    }

    @Override
    public boolean isOwn(String address) {
        return own.contains(address);
    }

    @Override
    public DeclaredKeys declared() {
        return current.declared();
    }

    @Override
    public boolean isEmpty() {
        return current.isEmpty() && !isLookupAllowed;
    }
}
