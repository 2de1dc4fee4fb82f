package io.ticketing.app.operations.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BugsTest {
    @Test
    void errorsThatRepeatFourTimesASecondAreEachLoggedOnceInTenMinutes() {
        AtomicLong now = new AtomicLong();
        List<String> logged = new ArrayList<>();
        Bugs bugs = new Bugs(now::get, (work, _) -> logged.add(work));

        while (now.addAndGet(TimeUnit.MILLISECONDS.toNanos(250)) < TimeUnit.MINUTES.toNanos(15)) {
            bugs.logUnlessRepeated("one", new NegativeArraySizeException("-" + now));
            bugs.logUnlessRepeated("other", new StackOverflowError());
        }

        assertThat(logged).containsExactly("one", "other", "one", "other");
    }
}
