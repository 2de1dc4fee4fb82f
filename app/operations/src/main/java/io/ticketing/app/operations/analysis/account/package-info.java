/** Counts what clients experience, learns what is usual, and decides whether they are being harmed. */
@NullMarked
package io.ticketing.app.operations.analysis.account;

import org.jspecify.annotations.NullMarked;
