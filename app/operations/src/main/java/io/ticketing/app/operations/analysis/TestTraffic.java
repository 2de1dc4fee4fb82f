package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.state.Changes;
import io.ticketing.protocol.Key;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;

/**
 * Recognises the traffic of the console's own test clients, which the analysis leaves out. They lock only keys with a
 * tag that this process has drawn at random, so no key of a user is taken for theirs, whatever its name.
 *
 * <p>Nothing else identifies them in every report: addresses change behind a proxy and are lost in a failover, and on
 * wire 0.4 the server chooses the owners.
 */
public final class TestTraffic {
    /** The text that a test client puts into each of its keys, somewhere after {@code drill-}. */
    public static final String KEY_TAG = HexFormat.of().toHexDigits(new Random().nextInt()) + "-";

    private static final String PREFIX = "drill-";

    private TestTraffic() {}

    static Changes removeFrom(Changes all) {
        return new Changes(
                all.replaceAll(),
                all.newServer(),
                without(all.keys(), state -> isTagged(state.key())),
                without(all.gone(), TestTraffic::isTagged),
                without(
                        all.events(),
                        event -> event.keys().size() == 1
                                && isTagged(event.keys().getFirst())),
                all.missedEvents(),
                all.newSource(),
                all.resumed());
    }

    private static <T> List<T> without(List<T> all, Predicate<T> isTest) {
        return all.stream().anyMatch(isTest)
                ? all.stream().filter(isTest.negate()).toList()
                : all;
    }

    /** The prefix is compared first, so that the keys of a busy server need not be decoded. */
    private static boolean isTagged(Key key) {
        for (int at = 0; at < PREFIX.length(); at++) {
            if (at == key.length() || key.byteAt(at) != PREFIX.charAt(at)) {
                return false;
            }
        }
        return key.text().contains(KEY_TAG);
    }
}
