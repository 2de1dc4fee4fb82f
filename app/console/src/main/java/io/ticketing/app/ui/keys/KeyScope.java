package io.ticketing.app.ui.keys;

import io.ticketing.protocol.Key;
import java.util.function.Predicate;

/**
 * The keys that another view has asked the table to show, such as those of a finding.
 *
 * @param title the label of the chip above the table
 * @param keys selects the keys; it is called on a worker thread
 */
record KeyScope(String title, Predicate<Key> keys) {}
