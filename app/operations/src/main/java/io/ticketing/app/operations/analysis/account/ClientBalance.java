package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.ledger.Balance;

/**
 * The account of the clients on one host. Unlike a process, a host outlasts a restart, so it has a usual behaviour.
 *
 * @param host the host, after the name of the clients' token if it has one; empty for all clients whose address is unknown
 */
public record ClientBalance(String host, Balance balance) {}
