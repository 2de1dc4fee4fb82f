package io.ticketing.app.operations.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.alarms.SavedThresholds;
import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.protocol.IdentityFingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how saved servers with a tunnel are stored, told apart, imported and linked to. */
class TunnelledProfilesTest {
    private static final String LOOPBACK = "127.0.0.1:5225";
    private static final String COMMAND = "command:/opt/bin/forward --token s3cret {local}:{port}";
    private static final Optional<IdentityFingerprint> FINGERPRINT =
            Optional.of(IdentityFingerprint.parse("ab".repeat(32)));
    private static final ProfileMarks MARKED = new ProfileMarks(ProfileMarks.Colour.NONE, true, true);

    @TempDir
    private Path folder;

    private static Target server(String address, String tunnel) {
        Target target = new ConnectForm(address, "", "").target().orElseThrow().with(Tunnel.parse(tunnel));
        return target.named(target.id());
    }

    private static Profile profile(Target target) {
        return Profile.of(target, "", ProfileMarks.NONE, TokenStorage.NONE);
    }

    private static Profiles saved(Profile... profiles) {
        return new Profiles(List.of(profiles));
    }

    private SettingsFile file() {
        return new SettingsFile(folder.resolve("console.json"));
    }

    private String write(Profile... profiles) throws IOException {
        assertThat(file().save(Settings.DEFAULT.with(saved(profiles)))).isEmpty();
        return Files.readString(file().path());
    }

    private static List<Profile> imported(byte[] file) {
        return ((ProfileExchange.Read.Found) ProfileExchange.read(file)).profiles();
    }

    private static Optional<Target> follow(String link, Profiles saved) {
        return LinkTarget.of(((ProfileLink.Parsed.Link) ProfileLink.parse(link)).link(), saved);
    }

    private static String linkTo(Target target) {
        return ProfileLink.write(target, LinkedPlace.of(Optional.empty(), Instant.EPOCH));
    }

    private static Safeguards marksOf(Target target, Profiles saved) {
        return saved.safeguardsOf(target, target.clients());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssh:bastion", "ssh:ops@b:22,jump=a,each-node", "socks:1080", COMMAND + " via x"})
    void aTunnelIsStoredAfterTheAddressesAndReadBack(String tunnel) throws IOException {
        Target target = server("db7:5225, db8:5225", tunnel).withIdentity(FINGERPRINT);
        var json = SettingsJson.parse(write(profile(target)).getBytes(StandardCharsets.UTF_8));

        assertThat(json.at("/profiles/0/access/client").asString()).startsWith("db7:5225, db8:5225 via ");
        assertThat(file().profiles().all()).singleElement().satisfies(read -> {
            assertThat(read.target()).contains(target);
            assertThat(read.mayStartTunnel()).isTrue();
        });
    }

    @Test
    void theKeysOfStoredTokensNeverChange() {
        assertThat(profile(server("db7, db8", "")).id()).isEqualTo("db7:5225, db8:5225");
        assertThat(profile(server("db7", "ssh:ops@b")).id()).isEqualTo("db7:5225 via ssh:ops@b");
        assertThat(profile(server("db7", COMMAND)).id()).isEqualTo("db7:5225 via command:forward-ce33a09d0f03");
    }

    @Test
    void aMistypedTunnelIsKeptAndNeverMeansADirectConnection() throws IOException {
        Files.writeString(file().path(), "{profiles: [{access: {client: 'db7:5225 via shh:bastion'}}]}");
        Profiles read = file().profiles();

        assertThat(read.all().getFirst().target()).isEmpty();
        assertThat(read.of(server("db7", ""))).isEmpty();
        assertThat(write(read.all().getFirst())).contains("\"client\" : \"db7:5225 via shh:bastion\"");
    }

    @Test
    void twoConsolesCanEachSaveTheSameAddressBehindAnotherTunnel() throws IOException {
        for (String tunnel : List.of("ssh:a", "ssh:b")) {
            Settings after = Settings.DEFAULT.with(saved(profile(server(LOOPBACK, tunnel))));
            assertThat(file().saveChanges(Settings.DEFAULT, after)).isEmpty();
        }
        assertThat(file().profiles().all()).hasSize(2).allMatch(Profile::mayStartTunnel);
    }

    @Test
    void namesAndThresholdsBelongToOneTunnel() {
        Target first = server(LOOPBACK, "ssh:a");
        Settings settings = Settings.DEFAULT
                .withNames(first, source -> source.withLookup(true))
                .withAlarms(AlarmSettings.DEFAULT.with(
                        new AlarmSettings.ServerThresholds(first.id(), List.of("waiters>1"), true)));

        assertThat(settings.namesOf(first).reverseLookup()).isTrue();
        assertThat(SavedThresholds.of(first, settings.alarms())).hasSize(1);
        try (SettingsStore store = new SettingsStore(file(), settings, _ -> {})) {
            for (Target other : List.of(server(LOOPBACK, "ssh:b"), server(LOOPBACK, ""))) {
                assertThat(settings.namesOf(other).reverseLookup()).isFalse();
                assertThat(SavedThresholds.of(other, settings.alarms())).hasSizeGreaterThan(1);
                assertThat(store.defaultNamesFile(other)).isNotEqualTo(store.defaultNamesFile(first));
            }
        }
    }

    @Test
    void marksApplyThroughEveryTunnelThatMayLeadToTheServer() {
        Target elsewhere = server("db7", "ssh:b");
        Target otherUser = server(LOOPBACK, "ssh:ada@a");
        Profiles saved = saved(
                profile(server("db7", "ssh:a")).with(MARKED),
                profile(server(LOOPBACK, "ssh:a")).with(MARKED),
                profile(elsewhere),
                profile(otherUser));

        assertThat(List.of(elsewhere, otherUser, server("db7", ""), server(LOOPBACK, ""), server(LOOPBACK, "ssh:c")))
                .allSatisfy(target -> assertThat(marksOf(target, saved)).isEqualTo(MARKED.safeguards()));
    }

    @Test
    void savedLoopbackServersOnDifferentHostsHaveTheirOwnMarks() {
        Target staging = server(LOOPBACK, "ssh:staging");
        Profiles saved = saved(profile(server(LOOPBACK, "ssh:prod")).with(MARKED), profile(staging));

        assertThat(marksOf(staging, saved)).isEqualTo(Safeguards.NONE);
        assertThat(saved.withAllMarks(profile(staging))).isEqualTo(profile(staging));
    }

    @Test
    void aFileCannotConfirmItsOwnTunnel() throws IOException {
        byte[] claimsConfirmation = write(profile(server("db7", COMMAND))).getBytes(StandardCharsets.UTF_8);
        Profiles ours = saved(profile(server("db7, db8", COMMAND)));

        assertThat(ours.withImported(imported(claimsConfirmation)).all())
                .extracting(Profile::mayStartTunnel)
                .containsExactly(true, false);
    }

    @Test
    void anImportChangesNeitherTheTunnelNorTheFingerprintOfASavedServer() {
        Target target = server("db7", "ssh:a").named("prod");
        Profile ours = profile(target.withIdentity(FINGERPRINT));
        List<Profile> theirs = List.of(
                profile(target.with(Tunnel.NONE)), profile(target.with(Tunnel.parse("ssh:b"))), profile(target));

        Profiles after = saved(ours).withImported(imported(ProfileExchange.write(theirs)));

        assertThat(after.all())
                .extracting(Profile::name)
                .containsExactly("prod", "prod (db7:5225)", "prod (db7:5225 via ssh:b)");
        assertThat(after.named("prod")).contains(ours);
    }

    @Test
    void aLinkNeverLeadsToTheSameAddressBehindAnotherTunnel() {
        Target linked = server(LOOPBACK, "ssh:ops@a,jump=j");
        Profiles colleague = saved(profile(server(LOOPBACK, "")), profile(server(LOOPBACK, "ssh:ops@b")));

        assertThat(follow(linkTo(linked), colleague).map(Target::tunnel)).contains(linked.tunnel());
        assertThat(follow(linkTo(server(LOOPBACK, "")), saved(profile(linked))).map(Target::tunnel))
                .contains(Tunnel.NONE);
    }

    @Test
    void aLinkUsesTheColleaguesOwnLoginOnTheSameHost() {
        Target own = server(LOOPBACK, "ssh:bob@a").named("prod");
        assertThat(follow(linkTo(server(LOOPBACK, "ssh:ada@a")), saved(profile(own))))
                .contains(own);
    }

    @Test
    void aLinkNamesACommandButNeverContainsOne() {
        Target linked = server(LOOPBACK, COMMAND);

        assertThat(linkTo(linked)).doesNotContain("s3cret");
        assertThat(follow(linkTo(linked), saved(profile(linked)))).contains(linked);
        assertThat(follow(linkTo(linked), saved(profile(server(LOOPBACK, ""))))).isEmpty();
        assertThat(follow("ticketing://db7?via=command:forward%20{local}:{port}", Profiles.NONE))
                .isEmpty();
    }
}
