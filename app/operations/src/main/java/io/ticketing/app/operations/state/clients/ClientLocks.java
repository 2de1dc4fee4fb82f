package io.ticketing.app.operations.state.clients;

import io.ticketing.app.operations.platform.words.NaturalOrder;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The keys that one client holds. Both lists are sorted by key.
 *
 * @param sure the keys that a force release may select for the client
 * @param probable the further keys that are only probably the client's, and that the operator must ask for
 */
public record ClientLocks(List<ReportedKey> sure, List<ReportedKey> probable) {

    /** Finds the keys of this holder's client among these. */
    public static ClientLocks of(ObservedHolder chosen, Stream<ReportedKey> keys) {
        ClientId client = ClientId.of(chosen);
        List<ReportedKey> sure = new ArrayList<>();
        List<ReportedKey> probable = new ArrayList<>();
        keys.forEachOrdered(key -> {
            ObservedHolder holder = key.holder();
            if (holder != null) {
                ClientId other = ClientId.of(holder);
                if (client.isSurely(other)) {
                    sure.add(key);
                } else if (client.isProbably(other)) {
                    probable.add(key);
                }
            }
        });
        return new ClientLocks(sorted(sure.stream()), sorted(probable.stream()));
    }

    /** Returns the sure and the probable keys together, sorted by key. */
    public List<ReportedKey> all() {
        return sorted(Stream.concat(sure.stream(), probable.stream()));
    }

    private static List<ReportedKey> sorted(Stream<ReportedKey> keys) {
        return keys.sorted(Comparator.comparing(ReportedKey::key, NaturalOrder.KEYS))
                .toList();
    }
}
