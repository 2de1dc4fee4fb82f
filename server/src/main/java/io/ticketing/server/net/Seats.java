package io.ticketing.server.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number of connections without locking anybody out. A connection on a regular seat stays as long as it
 * likes. Further connections get spare seats, and when those are all taken, a newcomer displaces a connection of the
 * most common kind. The connections of a leak are all alike, so they displace each other. See
 * {@code docs/adr/0035-a-full-port-has-spare-seats.md}. Use it only on the thread that serves the connections.
 */
public final class Seats {
    /** An idle connection loses its spare seat when it has made no progress for one whole period of this length. */
    static final long IDLE_SECONDS = 5;

    private final int regularSeats;
    private final int spareSeats;
    private int regularTaken;

    /** The taken spare seats, beginning with the one whose last progress is the oldest. */
    private final SequencedSet<Seat> spare = new LinkedHashSet<>();

    /** The dismissed connections that are still sending their last replies, in the order of their dismissal. */
    private final SequencedSet<Seat> leaving = new LinkedHashSet<>();

    /** What the seats need to know of a connection. */
    public interface Occupant {
        /** Returns a value that is equal for connections that look alike at this moment. */
        Object kind();

        /** Returns whether the connection has no use for its seat at this moment. */
        default boolean isIdle() {
            return false;
        }

        /** Begins to close the connection, which has lost its spare seat. */
        void dismiss();

        /** Frees what the connection has besides its channel, because it took too long to leave. */
        default void abort() {}
    }

    /** Creates empty seats. There must be at least one spare seat. */
    public Seats(int regularSeats, int spareSeats) {
        this.regularSeats = regularSeats;
        this.spareSeats = spareSeats;
    }

    /** Returns how many connections can be open beyond the regular seats, including those that are leaving. */
    static int maxBeyondLimit(int spareSeats) {
        return spareSeats + maxLeaving(spareSeats);
    }

    private static int maxLeaving(int spareSeats) {
        return Math.ceilDiv(spareSeats, 8);
    }

    /** Seats a connection until its channel closes, and dismisses another one if no seat is free. */
    public Seat take(Channel channel, Occupant occupant) {
        if (spare.size() >= spareSeats) {
            dismiss(ranks().stream().max(Rank.ORDER).orElseThrow().seat());
        }
        Seat seat = new Seat(channel, occupant);
        if (regularTaken < regularSeats) {
            seat.becomeRegular();
        } else {
            seat.becomeSpare();
        }
        var _ = channel.closeFuture().addListener(_ -> seat.vacate());
        return seat;
    }

    /** How much a connection on a spare seat looks like a part of a leak. */
    private record Rank(Seat seat, int ofSameKind, int ofSameHost, int newerSeats) {
        static final Comparator<Rank> ORDER = Comparator.comparingInt(Rank::ofSameKind)
                .thenComparingInt(Rank::ofSameHost)
                .thenComparingInt(Rank::newerSeats);
    }

    private List<Rank> ranks() {
        Map<Object, Integer> byKind = new HashMap<>();
        Map<String, Integer> byHost = new HashMap<>();
        for (Seat seat : spare) {
            byKind.merge(seat.occupant.kind(), 1, Integer::sum);
            byHost.merge(seat.host, 1, Integer::sum);
        }
        List<Rank> ranks = new ArrayList<>(spare.size());
        for (Seat seat : spare.reversed()) {
            ranks.add(new Rank(
                    seat,
                    byKind.getOrDefault(seat.occupant.kind(), 0),
                    byHost.getOrDefault(seat.host, 0),
                    ranks.size()));
        }
        return ranks;
    }

    private void dismiss(Seat seat) {
        seat.leaveSpare();
        leaving.add(seat);
        seat.occupant.dismiss();
        if (leaving.size() > maxLeaving(spareSeats)) {
            Seat slowest = leaving.removeFirst();
            slowest.occupant.abort();
            closeAtOnce(slowest.channel);
        }
    }

    /** Closes the channel below its handlers, because TLS would wait for a peer that does not read. */
    private static void closeAtOnce(Channel channel) {
        ChannelHandlerContext lowest = channel.pipeline().firstContext();
        var _ = lowest == null ? channel.close() : lowest.close();
    }

    /** The place of one connection. */
    public final class Seat {
        private final Channel channel;
        private final Occupant occupant;
        private final String host;
        private boolean isRegular;
        private boolean hasProgressed;
        private @Nullable Future<?> idleCheck;

        private Seat(Channel channel, Occupant occupant) {
            this.channel = channel;
            this.occupant = occupant;
            this.host = Ports.remoteOf(channel).host();
        }

        /** Records that the connection has completed its handshake or sent a request. It is then the last of its kind to go. */
        public void progressed() {
            if (idleCheck != null) {
                hasProgressed = true;
                spare.addLast(this);
            }
        }

        /** Gives the seat up. A regular seat goes to the connection that looks least like a part of a leak. */
        public void vacate() {
            leaveSpare();
            leaving.remove(this);
            if (isRegular) {
                isRegular = false;
                regularTaken--;
                ranks().stream().min(Rank.ORDER).ifPresent(next -> next.seat().becomeRegular());
            }
        }

        private void becomeRegular() {
            leaveSpare();
            isRegular = true;
            regularTaken++;
        }

        private void becomeSpare() {
            spare.add(this);
            idleCheck = channel.eventLoop()
                    .scheduleWithFixedDelay(this::dismissIfIdle, IDLE_SECONDS, IDLE_SECONDS, TimeUnit.SECONDS);
        }

        private void leaveSpare() {
            if (idleCheck != null) {
                idleCheck.cancel(false);
                idleCheck = null;
                spare.remove(this);
            }
        }

        private void dismissIfIdle() {
            if (!hasProgressed && occupant.isIdle()) {
                dismiss(this);
            }
            hasProgressed = false;
        }
    }
}
