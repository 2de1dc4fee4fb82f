package io.ticketing.app.operations.analysis;

import io.ticketing.protocol.Key;
import java.util.HexFormat;
import java.util.Random;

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

    /** Returns whether a test client made this key. Most keys of a busy server are ruled out without decoding them. */
    public static boolean isTagged(Key key) {
        for (int at = 0; at < PREFIX.length(); at++) {
            if (at == key.length() || key.byteAt(at) != PREFIX.charAt(at)) {
                return false;
            }
        }
        return key.text().contains(KEY_TAG);
    }
}
