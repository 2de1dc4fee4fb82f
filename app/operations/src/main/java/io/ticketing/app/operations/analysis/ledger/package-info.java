/** Keeps sums over time, learns what is usual, and decides from both whether clients are being harmed. */
@NullMarked
package io.ticketing.app.operations.analysis.ledger;

import org.jspecify.annotations.NullMarked;
