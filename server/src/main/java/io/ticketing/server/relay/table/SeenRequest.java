package io.ticketing.server.relay.table;

/** A request that the relay has passed on, and that the server has not answered yet. */
sealed interface SeenRequest permits SeenAcquire, SeenRelease {}
