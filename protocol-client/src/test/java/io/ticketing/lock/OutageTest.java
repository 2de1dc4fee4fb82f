package io.ticketing.lock;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.Refusal;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class OutageTest {
    private static final Duration LEASE = ofSeconds(30);
    private static final Duration MAX_REQUEST = ofSeconds(255);

    private final ManualScheduler time = new ManualScheduler();
    private final FakeClient client = new FakeClient();
    private final Locks locks = new Locks(client.lockConnection(time));
    private final Logger logger = (Logger) LoggerFactory.getLogger(Locks.class);
    private final Thread testThread = Thread.currentThread();
    private final ListAppender<ILoggingEvent> log = new ListAppender<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (Thread.currentThread().equals(testThread)) {
                super.append(event);
            }
        }
    };

    @BeforeEach
    void listen() {
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.INFO);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(log);
        logger.setLevel(null);
    }

    private List<String> logged() {
        return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    private void refuseAfter(Duration delay, Refusal.Reason reason) {
        time.advanceTime(delay);
        client.lastAcquire.complete(new AcquireOutcome.Refused(new Refusal(reason, "None.")));
        time.advanceTime(Duration.ZERO);
    }

    @ParameterizedTest
    @EnumSource(names = {"NO_CONNECTION", "NO_LEADER", "NOT_ACTIVE"})
    void aWaitOutlastsAnOutageAndFailsOnlyAtItsEnd(Refusal.Reason reason) {
        var waiting = locks.acquireAsync("k", ofMinutes(5), LEASE);
        refuseAfter(MAX_REQUEST, reason);
        assertThat(waiting).isNotDone();
        refuseAfter(ofSeconds(45), reason);
        assertThat(waiting.exceptionNow()).hasFieldOrPropertyWithValue("reason", LockException.Reason.REFUSED);
    }

    @Test
    void lockWaitsUntilTheServiceIsBack() {
        client.meanwhile = () -> {
            if (client.acquires.size() < 4) {
                refuseAfter(MAX_REQUEST, Refusal.Reason.NO_CONNECTION);
            } else {
                client.grant();
            }
        };
        TicketingLock lock = locks.asLock("k", LEASE);
        lock.lock();
        try {
            assertThat(lock.held().fencingToken()).isEqualTo(4);
        } finally {
            lock.unlock();
        }
    }

    @Test
    void aWrongTokenAndAClientThatMayNotRetryEndTheWait() {
        var rejected = locks.acquireAsync("k", ofMinutes(60), LEASE);
        refuseAfter(MAX_REQUEST, Refusal.Reason.AUTH_FAILED);
        var notRetried = locks.acquireAsync("k", ofMinutes(60), LEASE);
        refuseAfter(ofMillis(1), Refusal.Reason.NO_LEADER);
        assertThat(rejected).isCompletedExceptionally();
        assertThat(notRetried).isCompletedExceptionally();
    }

    @Test
    void anOutageIsLoggedAfterTwoSecondsThenEachMinuteAndAtItsEnd() {
        client.isConnected = false;
        var _ = locks.acquireAsync("k", ofMinutes(4), LEASE);
        time.advanceTime(ofSeconds(2));
        assertThat(logged()).singleElement().asString().contains("unavailable", "5225", "wait for a lock: 1");
        time.advanceTime(ofSeconds(70));
        assertThat(logged()).hasSize(2);
        client.isConnected = true;
        time.advanceTime(ofMinutes(2));
        assertThat(logged()).hasSize(3).last().asString().contains("available again after about 72 s");
    }

    @Test
    void aClusterThatAcceptsConnectionsButHasNoLeaderIsLogged() {
        var _ = locks.acquireAsync("k", ofMinutes(4), LEASE);
        for (int i = 0; i < 40; i++) {
            client.lastTap.sent(new byte[0]);
            time.advanceTime(ofMillis(50));
        }
        assertThat(logged()).singleElement().asString().contains("no leader");
    }

    @Test
    void aLongWaitForAHeldKeyAndAQuickFailoverAreNotLogged() {
        var _ = locks.acquireAsync("k", ofMinutes(4), LEASE);
        for (int i = 0; i < 3; i++) {
            time.advanceTime(ofMinutes(1));
            client.lastTap.sent(new byte[0]);
        }
        assertThat(logged()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aShortFailoverThatSpansASampleIsNoOutage(boolean isConnectedAtSample) {
        var _ = locks.acquireAsync("k", ofMinutes(4), LEASE);
        time.advanceTime(ofMillis(900));
        client.lastTap.sent(new byte[0]);
        client.isConnected = isConnectedAtSample;
        time.advanceTime(ofMillis(200));
        client.isConnected = true;
        client.lastTap.sent(new byte[0]);
        time.advanceTime(ofSeconds(10));
        assertThat(logged()).isEmpty();
    }

    @Test
    void theIoThreadDoesNotLogWarnings() {
        var _ = locks.acquireAsync("k", ofMinutes(4), LEASE);
        time.pause(ofMinutes(1));
        client.grant();
        assertThat(logged()).isEmpty();
        time.advanceTime(Duration.ZERO);
        assertThat(logged()).singleElement().asString().contains("released unused");
    }

    @Test
    void theTimerThreadDoesNotLogWarnings() {
        OutageLog outages = new OutageLog(time, new BackgroundLog(time, LoggerFactory.getLogger(Locks.class)));
        client.isConnected = false;
        for (int i = 0; i < 2; i++) {
            assertThat(outages.sample(client.connection(), 1)).isTrue();
        }
        assertThat(logged()).isEmpty();
        time.advanceTime(Duration.ZERO);
        assertThat(logged()).hasSize(1);
    }
}
