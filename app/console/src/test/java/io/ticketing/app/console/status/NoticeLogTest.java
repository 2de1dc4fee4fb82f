package io.ticketing.app.console.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.status.NoticeLog.Notice;
import io.ticketing.app.operations.analysis.findings.Severity;
import java.time.Duration;
import java.time.InstantSource;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NoticeLogTest {
    private long nowNanos;
    private final NoticeLog log = new NoticeLog(() -> nowNanos, InstantSource.system());

    @Test
    void theNewestNoticeIsCurrentForAWhileAndThenStaysInTheList() {
        log.add(Severity.NOTICE, "first");
        log.add(Severity.NOTICE, "second");
        pass(NoticeLog.CURRENT_FOR.minusMillis(1));
        assertThat(log.current().getValue()).map(Notice::text).contains("second");

        pass(Duration.ofMillis(1));
        assertThat(log.current().getValue()).isEmpty();
        assertThat(log.recent()).extracting(Notice::text).containsExactly("second", "first");
    }

    @Test
    void anErrorStaysCurrentLongerAndKeepsItsDetails() {
        log.addError("broken", "trace");
        pass(NoticeLog.ERROR_CURRENT_FOR.minusMillis(1));

        assertThat(log.current().getValue()).flatMap(Notice::errorDetails).contains("trace");
    }

    @Test
    void aTextIsRepeatedOnlyAfterAPause() {
        log.add(Severity.NOTICE, "lost");
        log.add(Severity.NOTICE, "lost");
        assertThat(log.recent()).hasSize(1);

        pass(NoticeLog.NO_REPEAT_WITHIN.plusMillis(1));
        log.add(Severity.NOTICE, "lost");
        assertThat(log.recent()).hasSize(2);
    }

    @Test
    void onlyTheNewestNoticesAreKeptAndCountedAsUnread() {
        IntStream.rangeClosed(0, NoticeLog.MAX_KEPT).forEach(i -> log.add(Severity.NOTICE, "notice " + i));

        assertThat(log.recent().getLast().text()).isEqualTo("notice 1");
        assertThat(log.unread().get()).isEqualTo(NoticeLog.MAX_KEPT);
        log.markRead();
        assertThat(log.unread().get()).isZero();
    }

    private void pass(Duration time) {
        nowNanos += time.toNanos();
        log.tick();
    }

    @Test
    void aHarmlessNoticeDoesNotHideThatACriticalOneIsUnread() {
        log.add(Severity.CRITICAL, "The majority is lost.");
        log.add(Severity.NOTICE, "The link was copied.");
        assertThat(log.gravestUnread()).isEqualTo(Severity.CRITICAL);

        log.markRead();
        assertThat(log.gravestUnread()).isEqualTo(Severity.NOTICE);
    }
}
