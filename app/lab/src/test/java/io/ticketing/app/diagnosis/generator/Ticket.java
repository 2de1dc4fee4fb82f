package io.ticketing.app.diagnosis.generator;

import io.ticketing.protocol.KeySet;

/** A grant as its client sees it. */
record Ticket(KeySet keys, long token) {}
