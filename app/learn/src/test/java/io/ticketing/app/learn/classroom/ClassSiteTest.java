package io.ticketing.app.learn.classroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.lock.HeldLock;
import io.ticketing.lock.Locks;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.KeySet;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the page of a class against a real lock server on loopback. */
class ClassSiteTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final AtomicLong learnersClock = new AtomicLong(System.nanoTime());
    private ClassroomServer server;

    @BeforeEach
    void start() throws IOException {
        server = ClassroomServer.start(HostPort.DEFAULT.withPort(0), learnersClock::get);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private FakeBrowser browser() {
        return new FakeBrowser(server.page(), "en");
    }

    private FakeBrowser acquiring(String name, String expected) throws Exception {
        FakeBrowser learner = browser();
        learner.join(name);
        learner.press("acquire");
        awaitStatus(learner, expected);
        return learner;
    }

    private static void awaitStatus(FakeBrowser learner, String expected) {
        await().untilAsserted(() -> assertThat(learner.status()).contains(expected));
    }

    private ClassState state() {
        return server.roster().state(System.nanoTime());
    }

    @Test
    void learnersTakeTurnsWithTokensThatHaveNoGaps() throws Exception {
        FakeBrowser ada = acquiring("Ada", "You hold the key with token 1.");
        FakeBrowser other = acquiring("Ada", "number 1 in the queue");
        other.press("acquire");
        FakeBrowser ben = acquiring("Ben", "number 2 in the queue");
        browser().join("Cem");
        assertThat(state().waiters()).containsExactly("Ada (2)", "Ben");
        assertThat(state().idle()).containsExactly("Cem");

        ada.press("release");
        awaitStatus(ada, "You have released");
        awaitStatus(other, "You hold the key with token 2.");
        other.press("release");
        awaitStatus(ben, "You hold the key with token 3.");
    }

    @Test
    void aLearnerWhoLeavesTheQueueReturnsAtItsEnd() throws Exception {
        acquiring("Ada", "token 1");
        FakeBrowser ben = acquiring("Ben", "number 1");
        FakeBrowser cem = acquiring("Cem", "number 2");
        ben.press("leave");
        awaitStatus(ben, "Press Acquire");
        awaitStatus(cem, "number 1");
        ben.press("acquire");
        awaitStatus(ben, "number 2");
    }

    @Test
    void aLearnerWhoseLeaseHasEndedCanTryTheOldToken() throws Exception {
        FakeBrowser ada = acquiring("Ada", "token 1");
        learnersClock.addAndGet(MINUTE.toNanos());
        assertThat(ada.status()).startsWith("Your lease has ended.");
        // The server has a real clock, so a release takes the place of the expiry there.
        try (TicketingClient other = NettyTicketingClient.open(ClientOptions.to(server.address()))) {
            other.release(new ReleaseRequest(KeySet.of(ClassRoster.KEY), 1)).get();
        }
        ada.press("release");
        awaitStatus(ada, "token 1 is no longer current");
    }

    @Test
    void aForceReleasePassesTheKeyOnAndTellsTheOldHolder() throws Exception {
        FakeBrowser ada = acquiring("Ada", "token 1");
        FakeBrowser ben = acquiring("Ben", "number 1");
        assertThat(server.forceRelease(1)).isTrue();
        awaitStatus(ben, "You hold the key with token 2.");
        learnersClock.addAndGet(MINUTE.toNanos());
        assertThat(ada.status()).isEqualTo("Your teacher has released your lock. Token 1 is no longer current.");
        ada.press("acquire");
        awaitStatus(ada, "number 1");
    }

    @Test
    void aLateForceReleaseLeavesTheNextHolderAlone() throws Exception {
        FakeBrowser ada = acquiring("Ada", "token 1");
        ada.press("release");
        FakeBrowser ben = acquiring("Ben", "token 2");
        assertThat(server.forceRelease(1)).isTrue();
        awaitStatus(ada, "You have released");
        ben.press("release");
        awaitStatus(ben, "You have released the key with token 2.");
    }

    @Test
    void namesThatLookAlikeGetNumbersAndABrowserJoinsOnlyOnce() throws Exception {
        FakeBrowser first = browser();
        first.join("Ada");
        assertThat(first.join("Ada").body()).contains("<h1>You are Ada</h1>");
        assertThat(browser().join(" a\u200bda\u00a0").body()).contains("<h1>You are ada (2)</h1>");
        browser().join("Ada (2)");
        assertThat(state().idle()).containsExactly("Ada", "ada (2)", "Ada (2) (2)");
    }

    @Test
    void aProgramThatAnnouncesANameKeepsItWhenItIsStartedAgain() throws Exception {
        browser().join("Ada");
        for (long token : List.of(2L, 4L)) {
            try (Locks locks = Locks.connect(server.address().toString())) {
                locks.acquire("name:Ada", MINUTE, MINUTE).close();
                try (HeldLock _ = locks.acquire("printer", MINUTE, MINUTE)) {
                    await().untilAsserted(() -> assertThat(state().holder())
                            .get()
                            .returns("Ada (2)", ClassState.Holder::name)
                            .returns(token, ClassState.Holder::fencingToken));
                }
            }
            await().until(() -> state().holder().isEmpty());
        }
    }

    @Test
    void aNameStaysText() throws Exception {
        assertThat(browser().join("<b>%s{0}&").body())
                .contains("You are &lt;b&gt;%s{0}&amp;")
                .doesNotContain("<b>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "name=+", "name=%3F", "name=%zz", "name=123456789012345678901"})
    void anUnusableNameIsRefusedWithTheRule(String form) throws Exception {
        assertThat(browser().send("POST", "/", form).body()).contains("up to 20 characters");
        assertThat(state().idle()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"de-AT,en;q=0.5|Sie sind", "fr, de;q=0.8|Sie sind", "en-DE,de|You are", "ko|You are"})
    void thePageIsInTheLanguageOfTheBrowser(String languages, String expected) throws Exception {
        assertThat(new FakeBrowser(server.page(), languages).join("Ada").body()).contains(expected + " Ada");
    }

    @Test
    @Tag("slow")
    void aFullQueueAndAFullClassRefuseTheNextLearner() throws Exception {
        for (int number = 1; number < LearnerNames.MAX_LEARNERS; number++) {
            FakeBrowser learner = browser();
            learner.join("Ada");
            if (number <= 201) {
                learner.press("acquire");
            }
        }
        await().untilAsserted(() -> assertThat(state().waiters()).hasSize(200).doesNotHaveDuplicates());
        acquiring("Ben", "The queue is full.");
        assertThat(browser().join("Cem").body()).contains("The class is full, because 250");
    }

    @Test
    void requestsThatThePageDoesNotMakeAreRefused() throws Exception {
        assertThat(browser().send("POST", "/acquire", "").statusCode()).isEqualTo(410);
        assertThat(browser().send("GET", "/acquire", "").statusCode()).isEqualTo(404);
        assertThat(browser().join("a".repeat(2_000)).statusCode()).isEqualTo(413);
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:1, http://127.0.0.1:1, 200",
        "127.0.0.1:1, http://other.invalid, 403",
        "other.invalid:1, http://other.invalid:1, 403"
    })
    void onlyThePageItselfIsAnswered(String host, String origin, int status) {
        var site = new ClassSite(new WebLearners(new ClassRoster(), server.address(), () -> 0, new Random(1)));
        var request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/");
        request.headers().set("Host", host).set("Origin", origin);
        assertThat(site.answer(request).status().code()).isEqualTo(status);
    }

    @Test
    void aSecondClassGetsAnotherPort() throws Exception {
        try (var second =
                ClassroomServer.start(HostPort.DEFAULT.withPort(server.page().getPort()), System::nanoTime)) {
            new FakeBrowser(second.page(), "en").join("Ada");
            assertThat(second.roster().state(0).idle()).containsExactly("Ada");
        }
    }
}
