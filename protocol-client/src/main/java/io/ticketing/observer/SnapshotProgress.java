package io.ticketing.observer;

import java.util.List;

/**
 * How much of a large snapshot has arrived. The keys in it are only a preview: the server has more keys, and only the
 * {@link Signal.Snapshot} that follows is complete.
 *
 * @param firstKeys the keys of the snapshot's first part, at most 1,000
 * @param received the number of keys that have arrived so far
 * @param keysInAll the number of keys on the server, including those that the subscription does not select
 */
public record SnapshotProgress(List<ReportedKey> firstKeys, int received, int keysInAll) {}
