package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.protocol.KeySet;

/** A grant as its client sees it. */
public record Ticket(KeySet keys, long token) {}
