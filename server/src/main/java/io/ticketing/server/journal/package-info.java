/**
 * The server's journal (docs/journal.md): what it keeps, who may write, and how entries reach readers and the disk. One
 * thread owns the entries, and another does the file work, so that neither locks nor observers wait for either.
 */
@NullMarked
package io.ticketing.server.journal;

import org.jspecify.annotations.NullMarked;
