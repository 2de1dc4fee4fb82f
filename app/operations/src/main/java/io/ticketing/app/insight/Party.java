package io.ticketing.app.insight;

/**
 * Somebody who holds or waits: all requests that share an owner or a connection, or whose owners are of one client's series.
 * One client may carry the requests of several workers, so that two requests of one party need not be of one worker.
 *
 * @param number tells it from others of the same graph
 * @param address of the client, {@code host:port}, of one of its requests
 * @param connection of that request, 0 when it is gone
 * @param owner of that request, unsigned
 * @param owners how many owners it has among the requests that hold or wait now
 */
public record Party(int number, String address, long connection, long owner, int owners) {}
