package io.ticketing.server.journal;

import static io.ticketing.observer.proto.EntryRefusal.ENTRY_REFUSAL_MALFORMED;
import static io.ticketing.observer.proto.EntryRefusal.ENTRY_REFUSAL_TOO_FREQUENT;
import static io.ticketing.observer.proto.EntryRefusal.ENTRY_REFUSAL_TOO_LARGE;
import static io.ticketing.observer.proto.EntryRefusal.ENTRY_REFUSAL_UNAUTHORISED;
import static io.ticketing.server.journal.Entries.entry;
import static io.ticketing.server.journal.Entries.ids;
import static io.ticketing.server.journal.Entries.incident;
import static io.ticketing.server.journal.Entries.minute;
import static io.ticketing.server.journal.Entries.release;
import static io.ticketing.server.journal.JournalFixture.HOST;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.JournalRules;
import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.EntryRefusal;
import io.ticketing.observer.proto.EntrySender;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalReceipt;
import io.ticketing.observer.proto.RefusedEntry;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.auth.AcceptedTokens;
import io.ticketing.server.auth.Credential;
import io.ticketing.server.auth.MonitorToken;
import io.ticketing.server.auth.TokenDirectory;
import io.ticketing.server.auth.TokenReloader;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Grantee;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.ConnectionDirectory;
import io.ticketing.server.loop.ConnectionInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests who may write what, and when an explanation is confirmed. */
class JournalWritingTest {
    private static final long NOW = JournalFixture.START_MILLIS;
    private static final MonitorToken MONITOR = new MonitorToken("monitor");
    private static final ObserverToken OBSERVER = ObserverToken.of("observer");
    private static final String ANNA = "the-secret-of-anna";

    private final ConnectionDirectory connections = new ConnectionDirectory(_ -> true);
    private final SeenReleases seen = new SeenReleases(connections);
    private final long holder = connect("10.0.0.1", "");

    @Test
    void aBadEntryIsRefusedWithItsReasonAndTheOthersAreTaken() {
        JournalFixture journal = journal(JournalFixture.OPEN);

        List<RefusedEntry> refused = journal.write(
                incident("large", NOW, JournalRules.MAX_ENTRY_BYTES),
                release("wordy", 1, NOW, "x".repeat(EntryIntake.MAX_OPERATOR_BYTES)),
                incident("good", NOW),
                entry("no kind", NOW).build(),
                incident("", NOW),
                incident("x".repeat(257), NOW));

        assertThat(refused).extracting(RefusedEntry::getIndex).containsExactly(0, 1, 3, 4, 5);
        assertThat(reasons(refused.subList(0, 2))).containsOnly(ENTRY_REFUSAL_TOO_LARGE);
        assertThat(reasons(refused.subList(2, 5))).containsOnly(ENTRY_REFUSAL_MALFORMED);
        assertThat(ids(journal.readAll())).containsExactly("good");
    }

    @Test
    void aBatchOfExplanationsIsTakenAtOnceButAFloodIsSlowedWithoutHinderingOthers() {
        JournalFixture journal = journal(JournalFixture.OPEN);
        String reason = "x".repeat(500);
        assertThat(journal.write(explanations(0, 1_000, reason))).isEmpty();

        List<RefusedEntry> refused = journal.write(explanations(1_000, 2_000, reason));

        assertThat(reasons(refused)).isNotEmpty().containsOnly(ENTRY_REFUSAL_TOO_FREQUENT);
        assertThat(journal.write(explanations(0, 10, reason))).as("known").isEmpty();
        assertThat(journal.write(incident("a", NOW, 5_000))).isEmpty();
        assertThat(journal.writeAs("10.0.0.8", "", explanations(3_000, 3_010, reason)))
                .isEmpty();
        journal.pass(Duration.ofSeconds(1));
        assertThat(journal.write(explanations(1_990, 2_000, reason))).isEmpty();
    }

    @Test
    void withoutAMonitorTokenAServerWithAnyOtherTokenTakesNoMonitor() {
        AcceptedTokens clients = AcceptedTokens.only(ClientToken.of("client"));
        for (JournalAccess access : List.of(
                new JournalAccess(MonitorToken.NONE, OBSERVER, Optional.empty()),
                new JournalAccess(MonitorToken.NONE, ObserverToken.NONE, Optional.of(() -> clients)))) {
            JournalFixture journal = journal(access);
            assertThat(journal.service.info().getTakesMonitors()).isFalse();
            for (String token : List.of("", "observer", "client")) {
                assertThat(journal.writeAs(HOST, token, incident("a", NOW), minute("a", NOW)))
                        .hasSize(2)
                        .allSatisfy(refused -> assertThat(refused.getText()).contains("has no monitor token"));
            }
        }
    }

    @Test
    void aMadeUpTokenWritesButOpensTheJournalToNobodyElse() {
        List<MonitorToken> madeUp = List.of(MonitorToken.NONE, new MonitorToken("of another node"));
        JournalFixture journal =
                journal(new JournalAccess(MonitorToken.NONE, OBSERVER, Optional.empty(), () -> madeUp));

        assertThat(journal.service.info().getTakesMonitors()).isFalse();
        assertThat(journal.writeAs(HOST, "", incident("a", NOW))).hasSize(1);
        assertThat(journal.writeAs(HOST, "observer", incident("a", NOW))).hasSize(1);
        assertThat(journal.writeAs(HOST, "of another node", incident("a", NOW))).isEmpty();
    }

    @Test
    void onlyAMonitorsCopyKeepsItsSenderAndItsConfirmation(@TempDir Path tokens) throws IOException {
        JournalFixture journal = withNamedToken(tokens);

        journal.writeAs(HOST, "monitor", claimed("copy"));
        journal.writeAs(HOST, ANNA + "\n", claimed("forged"));
        journal.writeAs(
                HOST, "monitor", claimed("own").toBuilder().clearSender().build());

        assertThat(journal.readAll())
                .extracting(entry -> entry.getSender().getHost() + " "
                        + entry.getSender().getTokenName() + " "
                        + entry.getRelease().getConfirmed())
                .containsExactly("elsewhere boss true", HOST + " anna false", HOST + "  false");
    }

    @Test
    void theLargestExplanationCanBeCopied() {
        JournalFixture first = journal(JournalFixture.OPEN);
        JournalEntry large = release("a", 1, NOW, "x".repeat(EntryIntake.MAX_OPERATOR_BYTES - 32));
        assertThat(first.write(large)).isEmpty();

        assertThat(journal(JournalFixture.OPEN).write(first.readAll().getFirst()))
                .isEmpty();
    }

    @Test
    void anExplanationIsConfirmedForTheKeyTokenAndNameOfAReleaseFromAnyHost(@TempDir Path tokens) throws IOException {
        JournalFixture journal = withNamedToken(tokens);
        released("name", 1, connect("10.0.0.7", "anna"));
        released("other-name", 2, connect(HOST, "bob"));
        released("host", 3, connect(HOST, ""));
        released("other-host", 4, connect("10.0.0.7", ""));

        journal.writeAs(HOST, ANNA, why("name", 1), why("name", 2), why("other-name", 2), why("", 1));
        journal.writeAs(HOST, "client", why("host", 3), why("other-host", 4), why("other-name", 2));

        assertThat(confirmed(journal)).containsExactly("name#1", "host#3", "other-host#4");
        assertThat(journal.readAll().stream()
                        .map(entry -> entry.getRelease().getReleaserHost())
                        .filter(host -> !host.isEmpty()))
                .containsExactly("10.0.0.7", "10.0.0.7");
    }

    @Test
    void anExplanationThatOvertakesItsReleaseIsConfirmedLaterAndCannotBeRewritten() {
        JournalFixture journal = journal(JournalFixture.OPEN);
        journal.write(release("a", 1, NOW, "first"), release("a", 1, NOW + 1, "second"));
        assertThat(confirmed(journal)).isEmpty();

        released("a", 1, connect(HOST, ""));
        journal.pass(Duration.ofSeconds(1));
        journal.write(release("a", 1, NOW + 2, "third"));

        assertThat(confirmed(journal)).containsExactly("a#1");
        assertThat(journal.readAll().getFirst().getRelease().getReason()).isEqualTo("first");
    }

    @Test
    void theTrafficOfAPoolOfConnectionsDoesNotMakeTheNodeForgetAForceRelease() {
        JournalFixture journal = journal(JournalFixture.OPEN);
        released("forced", 1, connect(HOST, ""));
        long pooled = connect("10.0.0.1", "");
        IntStream.range(2, 2 * SeenReleases.KEPT).forEach(token -> released("pooled", token, pooled));

        journal.write(why("forced", 1));
        journal.writeAs("10.0.0.1", "", why("pooled", 2));

        assertThat(confirmed(journal)).containsExactly("forced#1");
    }

    @Test
    void aNodeThatCannotCheckClientsTakesOnlyTheExplanationOfAReleaseThatItSeesSoon() {
        JournalFixture journal = journal(new JournalAccess(MONITOR, OBSERVER, Optional.empty()));
        List<JournalReceipt> receipts = journal.send(HOST, "unknown here", List.of(why("a", 1), why("b", 2)));

        released("a", 1, connect(HOST, ""));
        journal.pass(Duration.ofSeconds(1));

        assertThat(reasons(receipts.getFirst().getRefusedList())).containsExactly(ENTRY_REFUSAL_UNAUTHORISED);
        assertThat(ids(journal.readAll())).containsExactly("a#1");
    }

    @Test
    void onlyTheReleaserCanCorrectAnExplanationFromElsewhereAndNobodyCanRewriteIts() {
        JournalFixture journal = journal(JournalFixture.OPEN);
        released("a", 1, connect("10.0.0.7", ""));

        List.of("10.0.0.8 first", "10.0.0.9 second", "10.0.0.7 own", "10.0.0.7 again", "10.0.0.8 last")
                .forEach(id -> journal.writeAs(
                        id.substring(0, 8),
                        "",
                        why("a", 1).toBuilder().setId(id).build()));

        assertThat(confirmed(journal)).containsExactly("10.0.0.8 first", "10.0.0.7 own");
    }

    @Test
    void anObserverTokenCannotPassOffAHoldersOwnReleaseAsAForcedOne() {
        JournalFixture journal = journal(new JournalAccess(MONITOR, OBSERVER, Optional.empty()));
        released("pooled", 1, connect("10.0.0.1", ""));
        released("proxied", 2, connect("10.0.0.7", ""));
        Grantee before = new Grantee("10.0.0.1:4001", "", WireVersion.V0_3);
        seen.onEffect(
                new Effect.Released(
                        new Requester(holder, 1), MatrixRow.R2, KeySet.of(Key.of("inherited")), 1, 3, 0, 0, before),
                0);

        journal.send(HOST, "observer", List.of(why("pooled", 1), why("proxied", 2), why("inherited", 3)));
        journal.pass(Duration.ofSeconds(1));

        assertThat(ids(journal.readAll())).containsExactly("proxied#2");
    }

    @Test
    void theLeaderConfirmsTheCopyOfWhatOnlyAFollowerHasGot(@TempDir Path tokens) throws IOException {
        JournalFixture follower = new JournalFixture(JournalFixture.OPEN);
        follower.write(why("unnamed", 1), why("named", 2));
        JournalFixture leader = withNamedToken(tokens);
        released("unnamed", 1, connect(HOST, ""));
        released("named", 2, connect(HOST, "anna"));

        leader.writeAs("10.0.0.2", "monitor", follower.readAll().toArray(JournalEntry[]::new));

        assertThat(confirmed(leader)).containsExactly("unnamed#1");
    }

    @Test
    void shortHoldsOfAPoolDoNotPushOutAForceReleaseThroughTheSameProxy() {
        JournalFixture journal = journal(JournalFixture.OPEN);
        long proxied = connect("10.0.0.1", "");
        long heldNanos = Duration.ofSeconds(5).toNanos();
        seen.onEffect(
                new Effect.Released(
                        new Requester(proxied, 1),
                        MatrixRow.R2,
                        KeySet.of(Key.of("forced")),
                        1,
                        1,
                        heldNanos,
                        holder,
                        null),
                0);
        IntStream.range(2, 2 * SeenReleases.KEPT).forEach(token -> released("pooled", token, proxied));

        journal.write(why("forced", 1));

        assertThat(confirmed(journal)).containsExactly("forced#1");
    }

    @Test
    void aNoteNeedsAClientTokenAndIsSignedWithItsNameAndNeverRewritten(@TempDir Path tokens) throws IOException {
        JournalFixture journal = withNamedToken(tokens);
        EntrySender boss = EntrySender.newBuilder().setTokenName("boss").build();

        assertThat(reasons(journal.writeAs(HOST, "observer", Entries.note("a", NOW, "no right"))))
                .containsExactly(ENTRY_REFUSAL_UNAUTHORISED);
        journal.writeAs(
                HOST,
                ANNA,
                Entries.note("a", NOW, "on it").toBuilder().setSender(boss).build());
        List.of(ANNA, "client", "monitor")
                .forEach(token -> journal.writeAs(HOST, token, Entries.note("a", NOW + 1, "rewritten")));

        assertThat(journal.readAll())
                .extracting(entry -> entry.getSender().getTokenName() + ": "
                        + entry.getNote().getText())
                .containsExactly("anna: on it");
    }

    @Test
    void aNodeThatCannotCheckClientsTakesANoteOnlyFromAHostThatStaysConnectedAsOne() {
        JournalFixture journal = journal(new JournalAccess(MONITOR, OBSERVER, Optional.empty()));
        ConnectionInfo client = connections.find(connect(HOST, "")).orElseThrow();

        journal.service.clients().onConnectionOpened(client, 0);
        journal.write(Entries.note("token not checked yet", NOW, "x"));
        journal.pass(Duration.ofNanos(ClientHosts.SETTLED_NANOS));
        journal.write(Entries.note("client", NOW, "x"));
        journal.writeAs("10.0.0.8", "observer", Entries.note("observer", NOW, "x"));
        journal.service.clients().onConnectionClosed(client, 0);
        journal.write(Entries.note("gone", NOW, "x"));

        assertThat(ids(journal.readAll())).containsExactly("client");
    }

    @Test
    void aNoteHasALengthInCharactersAndAFloodIsSlowedAndPushesOutNothingElse() {
        JournalFixture journal = journal(JournalFixture.OPEN);
        String longest = "🔒".repeat(JournalRules.MAX_NOTE_LENGTH);
        journal.write(incident("incident", NOW), why("release", 1));

        assertThat(journal.write(Entries.note("a", NOW, longest + "!"), Entries.note("b", NOW, " ")))
                .extracting(RefusedEntry::getText)
                .containsExactly(
                        "The note has 501 characters, and the journal takes at most 500. Shorten it.",
                        "A note needs a text.");
        for (String host : List.of(HOST, "10.0.0.8")) {
            JournalEntry[] flood = IntStream.range(0, 600)
                    .mapToObj(number -> Entries.note(host + "/" + number, NOW, longest))
                    .toArray(JournalEntry[]::new);
            assertThat(reasons(journal.writeAs(host, "", flood))).containsOnly(ENTRY_REFUSAL_TOO_FREQUENT);
        }

        assertThat(ids(journal.readAll()))
                .contains("incident", "release#1", "10.0.0.8/400")
                .doesNotContain(HOST + "/0");
    }

    @Test
    void aReaderOfTheRecentEntriesGetsOldNotesToo() {
        JournalFixture journal = journal(JournalFixture.OPEN);
        journal.write(Entries.note("a", NOW, "on it"), incident("ended", NOW));
        journal.pass(Duration.ofDays(2));

        assertThat(ids(journal.reader(JournalDepth.JOURNAL_DEPTH_RECENT).entries()))
                .containsExactly("a");
    }

    private JournalFixture journal(JournalAccess access) {
        JournalFixture journal = new JournalFixture(access);
        journal.service.addWitness(seen);
        return journal;
    }

    private JournalFixture withNamedToken(Path directory) throws IOException {
        Files.writeString(directory.resolve("anna"), ANNA);
        try (TokenReloader reloader =
                TokenReloader.open(new TokenDirectory(directory, OBSERVER, MONITOR), ClientToken.of("client"))) {
            return journal(new JournalAccess(MONITOR, OBSERVER, Optional.of(reloader::accepted)));
        }
    }

    private long connect(String host, String tokenName) {
        Credential credential = new Credential(tokenName, ClientToken.NONE);
        return connections
                .open(new HostPort(host, 4_000), WireVersion.V0_3, credential, null)
                .number();
    }

    private void released(String key, long token, long connection) {
        Requester releaser = new Requester(connection, 1);
        seen.onEffect(
                new Effect.Released(releaser, MatrixRow.R2, KeySet.of(Key.of(key)), 1, token, 0, holder, null), 0);
    }

    private static JournalEntry why(String key, long token) {
        return release(key, token, NOW, "it hung");
    }

    private static JournalEntry claimed(String key) {
        JournalEntry.Builder entry = why(key, 1).toBuilder()
                .setSender(EntrySender.newBuilder().setHost("elsewhere").setTokenName("boss"));
        entry.getReleaseBuilder().setConfirmed(true);
        return entry.build();
    }

    private static JournalEntry[] explanations(int from, int to, String reason) {
        return IntStream.range(from, to)
                .mapToObj(token -> release("order:123456", token, NOW, reason))
                .toArray(JournalEntry[]::new);
    }

    private static List<String> confirmed(JournalFixture journal) {
        return ids(journal.readAll().stream()
                .filter(entry -> entry.getRelease().getConfirmed())
                .toList());
    }

    private static List<EntryRefusal> reasons(List<RefusedEntry> refused) {
        return refused.stream().map(RefusedEntry::getReason).toList();
    }
}
