package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.observer.ObservedEvent.Kind;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates events of any kind, and the frames that deliver them to a view. */
final class LearnTestEvents {
    static final long OWNER = 0x0102030405060708L;

    private LearnTestEvents() {}

    static ReportedEvent event(Kind kind, @Nullable MatrixRow row, long token) {
        return event(kind, row, token, Key.of("k"));
    }

    static ReportedEvent event(Kind kind, @Nullable MatrixRow row, long token, Key key) {
        return new ReportedEvent(
                1,
                kind,
                row,
                MatrixRow.R1,
                0,
                0,
                List.of(key),
                OWNER,
                token,
                4,
                7,
                "10.0.3.1:4000",
                10,
                30,
                0,
                0,
                1,
                9,
                0,
                WireVersion.V0_3);
    }

    static Frame frame(boolean newServer, long missed, ReportedEvent... events) {
        return new Frame(ConsoleState.EMPTY, false, newServer, Map.of(), List.of(events), missed);
    }
}
