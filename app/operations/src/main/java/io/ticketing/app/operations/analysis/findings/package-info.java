/**
 * What the diagnosis finds, and the words for it. {@code docs/slow-or-stuck.md} describes the kinds.
 */
@NullMarked
package io.ticketing.app.operations.analysis.findings;

import org.jspecify.annotations.NullMarked;
