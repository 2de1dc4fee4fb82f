package io.ticketing.app.keyring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ticketing.app.keyring.KeyRingFailure.Kind;
import io.ticketing.file.WholeFile;
import io.ticketing.secret.SecretName;
import io.ticketing.secret.SecretText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SealedFileTest {
    private static final SecretId CLIENT = new SecretId(SecretName.CLIENT_TOKEN, "db7:5225");
    private static final SecretId OBSERVER = new SecretId(SecretName.OBSERVER_TOKEN, "db7:5225");
    private static final String SECRET = "s3cret of clients, with \"quotes\" and ünï=code";

    @TempDir
    private Path folder;

    private Path path;

    @BeforeEach
    void write() {
        path = folder.resolve("tokens.sealed");
        SealedFile file = opened("right");
        assertThat(file.write(CLIENT, SecretText.of(SECRET))).isEmpty();
        assertThat(file.write(OBSERVER, SecretText.of("another"))).isEmpty();
    }

    private SealedFile opened(String passphrase) {
        SealedFile file = FakeKeyRing.file(path);
        assertThat(file.open(passphrase.toCharArray())).isEmpty();
        return file;
    }

    private static String secret(KeyRingLookup reading) {
        return reading instanceof KeyRingLookup.Found(SecretText secret) ? secret.reveal() : reading.toString();
    }

    private Optional<Kind> kindOfOpening(String passphrase) {
        return FakeKeyRing.file(path).open(passphrase.toCharArray()).map(KeyRingFailure::kind);
    }

    @Test
    void whatWasKeptIsFoundInTheNextSession() {
        assertThat(secret(opened("right").read(CLIENT))).isEqualTo(SECRET);
        assertThat(secret(opened("right").read(OBSERVER))).isEqualTo("another");
    }

    @Test
    void whatWasForgottenIsGone() {
        SealedFile file = opened("right");

        assertThat(file.remove(CLIENT)).isEmpty();
        assertThat(file.read(CLIENT)).isInstanceOf(KeyRingLookup.Nothing.class);
        assertThat(secret(opened("right").read(OBSERVER))).isEqualTo("another");
    }

    @Test
    void withoutAPassphraseNothingIsReadOrWritten() {
        SealedFile closed = FakeKeyRing.file(path);

        assertThat(closed.read(CLIENT)).isEqualTo(new KeyRingLookup.Failed(new KeyRingFailure(Kind.SEALED)));
        assertThat(closed.write(CLIENT, SecretText.of("x"))).contains(new KeyRingFailure(Kind.SEALED));
    }

    @Test
    void aWrongPassphraseIsToldApartFromADamagedFile() throws IOException {
        assertThat(kindOfOpening("wrong")).contains(Kind.WRONG_PASSPHRASE);

        byte[] whole = Files.readAllBytes(path);
        for (int at = 0; at < whole.length; at++) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 1;
            Files.write(path, damaged);
            assertThat(kindOfOpening("right"))
                    .as("a bit changed at byte %d", at)
                    .contains(Kind.DAMAGED);
        }
    }

    @Test
    void aFileThatWasCutIsDamagedWhereverItEnds() throws IOException {
        byte[] whole = Files.readAllBytes(path);
        for (int length = 0; length < whole.length; length++) {
            Files.write(path, Arrays.copyOf(whole, length));
            assertThat(kindOfOpening("right")).as("%d bytes of it", length).contains(Kind.DAMAGED);
        }
    }

    @Test
    void aDamagedFileIsNeverWrittenOver() throws IOException {
        SealedFile file = opened("right");
        Files.writeString(path, "something else");

        assertThat(file.write(CLIENT, SecretText.of("x")).map(KeyRingFailure::kind))
                .contains(Kind.DAMAGED);
        assertThat(Files.readString(path)).isEqualTo("something else");
    }

    @Test
    void aFileUnderAnotherPassphraseThatTookItsPlaceAsksForIt() throws IOException {
        SealedFile file = opened("right");
        Files.delete(path);
        assertThat(opened("other").write(CLIENT, SecretText.of("new"))).isEmpty();

        assertThat(file.read(CLIENT)).isEqualTo(new KeyRingLookup.Failed(new KeyRingFailure(Kind.SEALED)));
        assertThat(file.isOpen()).isFalse();
    }

    @Test
    void neitherTheFileNorItsBackupShowsATokenOrWhoseItIs() throws IOException {
        for (Path file : new Path[] {path, WholeFile.backupOf(path)}) {
            assertThat(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1))
                    .doesNotContain("s3cret", "db7", "right");
        }
    }

    @Test
    void nobodyElseMayReadTheFile() throws IOException {
        assumeTrue(
                FileSystems.getDefault().supportedFileAttributeViews().contains("posix"), "no such permissions here");
        for (Path file : new Path[] {path, WholeFile.backupOf(path)}) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
        }
    }

    @Test
    void thePassphraseIsWipedOnceItIsUsed() {
        char[] passphrase = "right".toCharArray();
        assertThat(FakeKeyRing.file(path).open(passphrase)).isEmpty();
        assertThat(passphrase).containsOnly('\0');
    }

    /** Twice the same would give away that nothing changed, and with AES-GCM much more. */
    @Test
    void noTwoFilesAreSealedAlike() throws IOException {
        SealedFile file = opened("right");
        byte[] before = Files.readAllBytes(path);
        assertThat(file.remove(OBSERVER)).isEmpty();
        assertThat(file.write(OBSERVER, SecretText.of("another"))).isEmpty();

        assertThat(Files.readAllBytes(path)).isNotEqualTo(before);
    }

    /** Source: what {@link Sealing} says of RFC 9106; the others here open at no cost. */
    @Test
    void aRealFileCostsWhoeverGuessesTimeAndMemory() {
        path = folder.resolve("real.sealed");
        SealedFile real = new SealedFile(path, new SecureRandom());

        assertThat(real.open("right".toCharArray())).isEmpty();
        assertThat(real.write(CLIENT, SecretText.of(SECRET))).isEmpty();
        assertThat(secret(opened("right").read(CLIENT))).isEqualTo(SECRET);
        assertThat(Sealing.with(new byte[16]).memoryKib()).isEqualTo(64 * 1_024);
    }

    @Test
    void aHeaderThatAsksForMoreMemoryThanAnybodyHasIsNotFollowed() {
        byte[] salt = new byte[Sealing.SALT_BYTES];
        assertThat(new Sealing(Integer.MAX_VALUE, 3, 4, salt).isSane()).isFalse();
        assertThat(new Sealing(65_536, Integer.MAX_VALUE, 4, salt).isSane()).isFalse();
        assertThat(new Sealing(65_536, 3, 0, salt).isSane()).isFalse();
        assertThat(new Sealing(-1, 3, 4, salt).isSane()).isFalse();
        assertThat(Sealing.with(salt).isSane()).isTrue();
    }

    @Test
    void tokensThatConsolesKeepAtTheSameMomentAllArrive() {
        List<SecretId> entries = IntStream.range(1, 9)
                .mapToObj(port -> new SecretId(SecretName.CLIENT_TOKEN, "db8:" + port))
                .toList();
        try (ExecutorService consoles = Executors.newFixedThreadPool(entries.size())) {
            entries.forEach(entry -> consoles.execute(() -> opened("right").write(entry, SecretText.of(SECRET))));
        }

        assertThat(entries)
                .map(opened("right")::read)
                .map(SealedFileTest::secret)
                .containsOnly(SECRET);
    }
}
