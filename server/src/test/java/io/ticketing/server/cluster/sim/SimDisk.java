package io.ticketing.server.cluster.sim;

import io.ticketing.server.replica.EntryCodec;
import io.ticketing.server.replica.Horizon;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.Replica;
import io.ticketing.server.replica.SharedGrantees;
import io.ticketing.server.replica.SnapshotCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** What a simulated single server has flushed: a snapshot and the entries after it, in their real encodings. */
final class SimDisk {
    private final Flaw flaw;
    private final List<byte[]> entries = new ArrayList<>();
    private byte[] snapshot = encoded(new Replica());
    private Horizon previous = Horizon.NONE;
    private long index;

    /** A deliberate mistake in how the horizon is stored, which the simulation must notice. */
    enum Flaw {
        NONE,
        /** Each horizon is committed only with the entry after its own. */
        LATE_HORIZON,
        /** The horizon does not say which tokens may have been issued. */
        NO_TOKENS
    }

    SimDisk(Flaw flaw) {
        this.flaw = flaw;
    }

    /** Stores the entry, and returns its index. */
    long append(LogEntry entry) {
        entries.add(EntryCodec.encode(entry instanceof LogEntry.Decisions decisions ? flawed(decisions) : entry));
        return ++index;
    }

    private LogEntry flawed(LogEntry.Decisions entry) {
        Horizon stored = switch (flaw) {
            case NONE -> entry.horizon();
            case LATE_HORIZON ->
                new Horizon(previous.leaseNanos(), entry.horizon().highestToken());
            case NO_TOKENS -> new Horizon(entry.horizon().leaseNanos(), 0);
        };
        previous = entry.horizon();
        return new LogEntry.Decisions(entry.takeoverIndex(), entry.sequence(), entry.decisions(), stored);
    }

    void takeSnapshot() {
        snapshot = encoded(load(0));
        entries.clear();
    }

    private static byte[] encoded(Replica replica) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            SnapshotCodec.write(replica.copy(), bytes);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteArray();
    }

    Replica load(long nowNanos) {
        Replica replica = new Replica();
        try {
            replica.load(SnapshotCodec.read(new ByteArrayInputStream(snapshot), nowNanos));
            long at = index - entries.size();
            for (byte[] entry : entries) {
                replica.apply(EntryCodec.decode(entry, new SharedGrantees()), ++at, nowNanos);
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        return replica;
    }
}
