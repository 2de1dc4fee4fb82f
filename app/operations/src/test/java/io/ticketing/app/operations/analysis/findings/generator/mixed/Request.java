package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.protocol.Key;
import java.util.List;

/**
 * One wish for a lock, as its caller experienced it. For a caller that polls, it lasts from the first try until it is
 * served or gives up. Times are seconds since the start of the run.
 */
final class Request {
    final List<Key> keys;
    final double began;
    double ended = Double.POSITIVE_INFINITY;
    boolean hasFailed;

    Request(List<Key> keys, double began) {
        this.keys = keys;
        this.began = began;
    }
}
