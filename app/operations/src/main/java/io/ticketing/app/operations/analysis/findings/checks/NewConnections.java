package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ReportedEvent;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Works out which hosts have filled a server with connections. Events do not show that a connection has closed, so a host
 * that has opened many may have none left. But connections are numbered in order, so the rise in their count, less all
 * that anybody else may have opened meanwhile, is surely that host's.
 */
final class NewConnections {
    private static final int MAX_REMEMBERED = 100_000;

    private final NavigableMap<Long, FirstRequest> byNumber = new TreeMap<>();
    private long baseNumber;
    private long baseOpen;
    private long lastNumber;

    private record FirstRequest(String host, long atNanos) {}

    void onEvent(ReportedEvent event) {
        long number = event.connection();
        lastNumber = Math.max(lastNumber, number);
        if (number > baseNumber
                && byNumber.size() < MAX_REMEMBERED
                && !event.address().isEmpty()
                && !byNumber.containsKey(number)) {
            byNumber.put(number, new FirstRequest(ClientId.hostOf(event.address()), event.atNanos()));
        }
    }

    /** Measures the rise from an instant at which this many connections were open. */
    void countFrom(long open, long atNanos) {
        baseOpen = open;
        while (!byNumber.isEmpty() && byNumber.firstEntry().getValue().atNanos() <= atNanos) {
            baseNumber = byNumber.pollFirstEntry().getKey();
        }
    }

    /** Returns how many connections have been added, if this many are open now. */
    long added(long open) {
        return open - baseOpen;
    }

    /** Returns how many of the open connections each host has at least. */
    Map<String, Long> leastByHost(long open) {
        long closed = Math.max(0, lastNumber - baseNumber - added(open));
        return byNumber.values().stream()
                .collect(Collectors.groupingBy(
                        FirstRequest::host, Collectors.collectingAndThen(Collectors.counting(), all -> all - closed)));
    }
}
