package io.ticketing.server.cluster.sim;

/** Delivers events with varying delays but in the order in which they were sent, like a TCP connection or a queue. */
final class Ordered {
    private final Agenda agenda;
    private long lastNanos;

    Ordered(Agenda agenda) {
        this.agenda = agenda;
    }

    void in(long delayNanos, Runnable task) {
        lastNanos = Math.max(lastNanos, agenda.now() + delayNanos);
        agenda.at(lastNanos, task);
    }
}
