package io.ticketing.app.operations.settings.keyring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncryptedTokenFileTest {
    private static final SecretId CLIENT = new SecretId(SecretName.CLIENT_TOKEN, "db7:5225");
    private static final SecretId OBSERVER = new SecretId(SecretName.OBSERVER_TOKEN, "db7:5225");
    private static final String SECRET = "s3cret of clients, with \"quotes\" and ünï=code";

    @TempDir
    private Path folder;

    private Path path;

    @BeforeEach
    void write() throws IOException {
        path = folder.resolve("tokens.sealed");
        EncryptedTokenFile file = opened("right");
        file.write(CLIENT, SecretText.of(SECRET));
        file.write(OBSERVER, SecretText.of("another"));
    }

    private EncryptedTokenFile opened(String passphrase) throws IOException {
        EncryptedTokenFile file = FakeKeyring.file(path);
        file.open(passphrase.toCharArray());
        return file;
    }

    private static String secret(Optional<SecretText> read) {
        return read.orElseThrow().reveal();
    }

    private String errorCodeOfOpening(String passphrase) {
        return FakeKeyring.codeOf(() -> FakeKeyring.file(path).open(passphrase.toCharArray()));
    }

    @Test
    void storedTokensAreFoundAfterReopening() throws IOException {
        assertThat(secret(opened("right").read(CLIENT))).isEqualTo(SECRET);
        assertThat(secret(opened("right").read(OBSERVER))).isEqualTo("another");
    }

    @Test
    void removingATokenKeepsTheOthers() throws IOException {
        EncryptedTokenFile file = opened("right");

        file.remove(CLIENT);
        assertThat(file.read(CLIENT)).isEmpty();
        assertThat(secret(opened("right").read(OBSERVER))).isEqualTo("another");
    }

    @Test
    void withoutAPassphraseNothingIsReadOrWritten() throws IOException {
        EncryptedTokenFile closed = FakeKeyring.file(path);

        assertThat(FakeKeyring.codeOf(() -> closed.read(CLIENT))).isEqualTo("keyring.sealed");
        assertThat(FakeKeyring.codeOf(() -> closed.write(CLIENT, SecretText.of("x"))))
                .isEqualTo("keyring.sealed");
    }

    @Test
    void aWrongPassphraseIsDistinguishedFromADamagedFile() throws IOException {
        assertThat(errorCodeOfOpening("wrong")).isEqualTo("keyring.passphrase");

        byte[] whole = Files.readAllBytes(path);
        for (int at = 0; at < whole.length; at++) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 1;
            Files.write(path, damaged);
            assertThat(errorCodeOfOpening("right"))
                    .as("a bit changed at byte %d", at)
                    .isEqualTo("keyring.damaged");
        }
    }

    @Test
    void aFileTruncatedAtAnyLengthIsReportedAsDamaged() throws IOException {
        byte[] whole = Files.readAllBytes(path);
        for (int length = 0; length < whole.length; length++) {
            Files.write(path, Arrays.copyOf(whole, length));
            assertThat(errorCodeOfOpening("right")).as("%d bytes of it", length).isEqualTo("keyring.damaged");
        }
    }

    @Test
    void aDamagedFileIsNeverWrittenOver() throws IOException {
        EncryptedTokenFile file = opened("right");
        Files.writeString(path, "something else");

        assertThat(FakeKeyring.codeOf(() -> file.write(CLIENT, SecretText.of("x"))))
                .isEqualTo("keyring.damaged");
        assertThat(Files.readString(path)).isEqualTo("something else");
    }

    @Test
    void aReplacedFileMustBeUnlockedAgain() throws IOException {
        EncryptedTokenFile file = opened("right");
        Files.delete(path);
        opened("other").write(CLIENT, SecretText.of("new"));

        assertThat(FakeKeyring.codeOf(() -> file.read(CLIENT))).isEqualTo("keyring.sealed");
        assertThat(file.isOpen()).isFalse();
    }

    @Test
    void neitherTheFileNorItsBackupRevealsTokensOrServers() throws IOException {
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
    void thePassphraseIsWipedOnceItIsUsed() throws IOException {
        char[] passphrase = "right".toCharArray();
        FakeKeyring.file(path).open(passphrase);
        assertThat(passphrase).containsOnly('\0');
    }

    /** Identical files would reveal that nothing changed, and a reused nonce would break AES-GCM. */
    @Test
    void theSameTokensAreEncryptedDifferentlyEachTime() throws IOException {
        EncryptedTokenFile file = opened("right");
        byte[] before = Files.readAllBytes(path);
        file.remove(OBSERVER);
        file.write(OBSERVER, SecretText.of("another"));

        assertThat(Files.readAllBytes(path)).isNotEqualTo(before);
    }

    /** Uses the real RFC 9106 parameters of {@link TokenEncryption}. The other tests use cheap ones. */
    @Test
    @Tag("slow")
    void theDefaultKeyDerivationWorksAndUses64Mebibytes() throws IOException {
        path = folder.resolve("real.sealed");
        EncryptedTokenFile real = new EncryptedTokenFile(path, new SecureRandom());

        real.open("right".toCharArray());
        real.write(CLIENT, SecretText.of(SECRET));
        assertThat(secret(opened("right").read(CLIENT))).isEqualTo(SECRET);
        assertThat(TokenEncryption.with(new byte[16]).memoryKib()).isEqualTo(64 * 1_024);
    }

    @Test
    void keyDerivationParametersOutsideTheLimitsAreRejected() throws IOException {
        byte[] salt = new byte[TokenEncryption.SALT_BYTES];
        assertThat(new TokenEncryption(Integer.MAX_VALUE, 3, 4, salt).isWithinLimits())
                .isFalse();
        assertThat(new TokenEncryption(65_536, Integer.MAX_VALUE, 4, salt).isWithinLimits())
                .isFalse();
        assertThat(new TokenEncryption(65_536, 3, 0, salt).isWithinLimits()).isFalse();
        assertThat(new TokenEncryption(-1, 3, 4, salt).isWithinLimits()).isFalse();
        assertThat(TokenEncryption.with(salt).isWithinLimits()).isTrue();
    }

    @Test
    void concurrentWritesLoseNoToken() throws IOException {
        List<SecretId> entries = IntStream.range(1, 9)
                .mapToObj(port -> new SecretId(SecretName.CLIENT_TOKEN, "db8:" + port))
                .toList();
        try (ExecutorService consoles = Executors.newFixedThreadPool(entries.size())) {
            for (SecretId entry : entries) {
                var _ = consoles.submit(() -> {
                    opened("right").write(entry, SecretText.of(SECRET));
                    return entry;
                });
            }
        }

        for (SecretId entry : entries) {
            assertThat(secret(opened("right").read(entry))).isEqualTo(SECRET);
        }
    }
}
