package io.ticketing.server.lock;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.testing.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * One step of a random run: a pause followed by an action. A step refers to a grant by how many grants ago it was made,
 * so that all steps can be generated in advance.
 */
sealed interface Step {
    List<Key> KEYS = List.of(Key.of("a"), Key.of("b"), Key.of("c"), Key.of("d"));

    int pause();

    record Acquire(int pause, int connection, KeySet keys, int patience, int lease) implements Step {}

    record Release(int pause, int grantsAgo) implements Step {}

    record ReleaseOtherKeys(int pause, int grantsAgo, KeySet keys) implements Step {}

    record ReturnGrant(int pause, int grantsAgo) implements Step {}

    record Disconnect(int pause, int connection) implements Step {}

    record Advance(int pause) implements Step {}

    record Sweep(int pause) implements Step {}

    /** Generates random steps. Many share the same time, and many leases and waits end together. */
    static List<Step> sequence(Random random, int longest) {
        return Seeds.list(random, longest, () -> any(random));
    }

    private static Step any(Random random) {
        int pause = Seeds.oneOf(random, List.of(0, 0, 0, 0, 1, 1, 3));
        int connection = random.nextInt(1, 5);
        int grantsAgo = random.nextInt(6);
        int patience = random.nextInt(4) == 0 ? 0 : random.nextInt(1, 10);
        return switch (random.nextInt(22)) {
            case 0, 1, 2, 3, 4 -> new Release(pause, grantsAgo);
            case 5 -> new ReleaseOtherKeys(pause, grantsAgo, keySet(random));
            case 6 -> new ReturnGrant(pause, grantsAgo);
            case 7 -> new Disconnect(pause, connection);
            case 8, 9, 10 -> new Advance(pause);
            case 11 -> new Sweep(pause);
            default -> new Acquire(pause, connection, keySet(random), patience, random.nextInt(1, 7));
        };
    }

    private static KeySet keySet(Random random) {
        List<Key> keys = new ArrayList<>(KEYS);
        Collections.shuffle(keys, random);
        return KeySet.sorted(keys.subList(0, Seeds.oneOf(random, List.of(1, 1, 1, 2, 3))));
    }
}
