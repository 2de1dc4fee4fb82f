package io.ticketing.app.operations.recording.compare;

import io.ticketing.app.operations.output.export.ClockMapping;
import java.util.List;

/**
 * The state of two recordings at the same offset from their starts. Instances are immutable.
 *
 * @param first that instant by the clocks of the first recording
 * @param second that instant by the clocks of the second recording
 * @param keys every key that exists in either recording at that instant, sorted by name
 */
public record AlignedState(ClockMapping first, ClockMapping second, List<KeyPair> keys) {}
