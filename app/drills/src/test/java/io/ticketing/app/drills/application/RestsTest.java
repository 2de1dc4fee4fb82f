package io.ticketing.app.drills.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.Hold;
import io.ticketing.app.drills.faults.clients.ClientActivity.Wait;
import io.ticketing.app.drills.faults.clients.ClientActivity.WaitOutcome;
import io.ticketing.app.drills.faults.clients.ClientExperience;
import io.ticketing.app.drills.faults.clients.Hardship;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestsTest {
    private static final List<Key> KEYS = List.of(Key.of("k"));
    private static final int WORK_MILLIS = 200;

    private final List<Wait> waits = new ArrayList<>();
    private final List<Hold> holds = new ArrayList<>();
    private long nanos;

    @ParameterizedTest
    @CsvSource({
        "a busy loop that works after a time-out,    0 1 2 1,         201 205 202, true",
        "an idle client that works after a time-out, 500 510 490 505, 700 712 695, true",
        "a busy loop that asks again at once,        0 1 2 1,         50 50 50,    false",
        "a long back-off,                            0 1 2 1,         1000 1000,   false",
        "a growing back-off,                         0 1 2 1,         50 100 200 800, false",
        "a client that is idle anyway,               300 600 450 580, 590 600 570, false",
        "too few usual rests,                        0,               200 200,     false"
    })
    void onlyARestThatIsLongerByTheWorkIsASign(String name, String usual, String afterTimeOut, boolean isSign) {
        for (String rest : usual.split(" ", -1)) {
            waits.add(new Wait(KEYS, nanos, OptionalLong.of(nanos), WaitOutcome.GRANTED));
            long granted = nanos;
            pass(WORK_MILLIS);
            holds.add(new Hold(
                    KEYS,
                    1,
                    granted,
                    granted,
                    Long.MAX_VALUE,
                    OptionalLong.of(nanos),
                    OptionalLong.empty(),
                    Optional.empty()));
            pass(Integer.parseInt(rest));
        }
        for (String rest : afterTimeOut.split(" ", -1)) {
            long asked = nanos;
            pass(500);
            waits.add(new Wait(KEYS, asked, OptionalLong.of(nanos), WaitOutcome.TIMED_OUT));
            pass(Integer.parseInt(rest));
        }
        waits.add(new Wait(KEYS, nanos, OptionalLong.empty(), WaitOutcome.STILL_WAITING));

        assertThat(new Rests(client()).suggestWorkAfter(Hardship.TIMED_OUT))
                .as(name)
                .isEqualTo(isSign);
    }

    private Client client() {
        ClientExperience experience = new ClientExperience(
                holds.size(),
                OptionalLong.empty(),
                OptionalLong.empty(),
                Set.of(),
                1,
                ClientExperience.Condition.SILENT,
                Map.of(Hardship.TIMED_OUT, new ClientExperience.Occurrences(1, 0, nanos)));
        return new Client(1, "", OptionalLong.empty(), true, waits, holds, List.of(), experience);
    }

    private void pass(int millis) {
        nanos += Duration.ofMillis(millis).toNanos();
    }
}
