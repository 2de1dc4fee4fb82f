package io.ticketing.app.console.views.keys;

import io.ticketing.protocol.Key;
import java.util.function.Predicate;

/**
 * The keys that another view has asked the key table to show, such as those affected by a finding.
 *
 * @param title the label of the button above the table that shows all keys again
 * @param keys selects the keys; it is called on a worker thread
 */
record KeyScope(String title, Predicate<Key> keys) {}
