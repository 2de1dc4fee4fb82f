package io.ticketing.app.ui.keys;

import io.ticketing.protocol.Key;
import java.util.function.Predicate;

/**
 * The keys that another view has asked the table to show, such as those of a finding.
 *
 * @param title what the chip above the table calls them
 * @param keys is called on a worker thread
 */
record KeyScope(String title, Predicate<Key> keys) {}
