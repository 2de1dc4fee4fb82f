package io.ticketing.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretLookupTest {
    private static final String SECRET = "0123456789-secret";

    @TempDir
    Path folder;

    @Test
    void withoutAVariableOrAFileThereIsNoSecret() {
        assertThat(found(SecretLookup.of(SecretName.CLIENT_TOKEN, Map.of(), Optional.empty()))
                        .secret()
                        .reveal())
                .isEmpty();
    }

    @Test
    void theVariableHoldsTheSecretItself() {
        SecretLookup lookup =
                SecretLookup.of(SecretName.CLIENT_TOKEN, Map.of("TICKETING_CLIENT_TOKEN", SECRET), Optional.empty());

        assertThat(found(lookup).secret().reveal()).isEqualTo(SECRET);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "\r\n"})
    void oneNewlineAtTheEndOfAFileIsNoPartOfTheSecret(String end) throws IOException {
        assertThat(found(lookup(file(SECRET + end))).secret().reveal()).isEqualTo(SECRET);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\uFEFF%s\r\n", "%s \n", "\t%s", "\n%s\n\n", "%s\u00A0", "\u200B%s"})
    void invisibleCharactersAroundATokenAreRemoved(String saved) throws IOException {
        assertThat(found(lookup(file(saved.formatted("two words")))).secret().reveal())
                .isEqualTo("two words");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", SECRET, SECRET + "\n", SECRET + "\r\n"})
    void aVariableKeepsItsLineBreakForServersThatCompareExactly(String value) {
        SecretLookup.Found found = inVariable(value);

        assertThat(found.secret().reveal()).isEqualTo(value);
        assertThat(found.warning()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", SECRET + " ", SECRET + "\n\n", "\uFEFF" + SECRET})
    void otherInvisibleCharactersAroundAVariableAreKeptWithAWarning(String value) {
        SecretLookup.Found found = inVariable(value);

        assertThat(found.secret().reveal()).isEqualTo(value);
        assertThat(found.warning().orElseThrow().toString())
                .contains("TICKETING_CLIENT_TOKEN", "white space")
                .doesNotContain(SECRET);
    }

    private SecretLookup.Found inVariable(String value) {
        return found(
                SecretLookup.of(SecretName.CLIENT_TOKEN, Map.of("TICKETING_CLIENT_TOKEN", value), Optional.empty()));
    }

    @Test
    void anOptionComesBeforeTheVariableThatNamesAFile() {
        Map<String, String> environment = Map.of("TICKETING_OBSERVER_TOKEN_FILE", "/in/variable");

        assertThat(SecretLookup.fileOf(SecretName.OBSERVER_TOKEN, Optional.of("/in/option"), environment))
                .contains(new SecretFile("/in/option", "--observer-token-file"));
        assertThat(SecretLookup.fileOf(SecretName.OBSERVER_TOKEN, Optional.empty(), environment))
                .contains(new SecretFile("/in/variable", "TICKETING_OBSERVER_TOKEN_FILE"));
        assertThat(SecretLookup.fileOf(SecretName.CLIENT_TOKEN, Optional.empty(), environment))
                .isEmpty();
    }

    @Test
    void aSecretThatIsGivenTwiceIsRefusedWithBothSources() throws IOException {
        SecretLookup lookup = SecretLookup.of(
                SecretName.CLIENT_TOKEN, Map.of("TICKETING_CLIENT_TOKEN", SECRET), Optional.of(file(SECRET)));

        assertThat(refusal(lookup))
                .startsWith("the test: ")
                .contains("client token", "twice", "TICKETING_CLIENT_TOKEN")
                .doesNotContain(SECRET);
    }

    @Test
    void aMissingFileIsNamed() {
        assertThat(refusal(lookup(named(folder.resolve("none"))))).contains("none does not exist");
    }

    @Test
    void aFolderIsNoTokenFile() {
        assertThat(refusal(lookup(named(folder)))).contains(folder.toString(), "cannot be read");
    }

    @Test
    void anUnreadableFileIsRefused() throws IOException {
        SecretFile file = file(SECRET);
        Files.setPosixFilePermissions(Path.of(file.path()), PosixFilePermissions.fromString("---------"));
        assumeFalse(Files.isReadable(Path.of(file.path())), "this user may read every file");

        assertThat(refusal(lookup(file))).contains("cannot be read by this user");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "\r\n"})
    void anEmptyFileIsRefused(String content) throws IOException {
        assertThat(refusal(lookup(file(content)))).contains("is empty");
    }

    @Test
    void aFileThatIsTooLongForATokenIsRefused() throws IOException {
        assertThat(found(lookup(file("x".repeat(4_096)))).secret().reveal()).hasSize(4_096);
        assertThat(refusal(lookup(file("x".repeat(4_097))))).contains("larger than 4 KiB");
    }

    @Test
    void aFileWithoutAnEndIsRefusedAtOnce() {
        Path endless = Path.of("/dev/zero");
        assumeFalse(!Files.exists(endless), "there is no /dev/zero here");

        assertThat(refusal(lookup(named(endless)))).contains("larger than 4 KiB");
    }

    @Test
    void aFileWithMoreThanTheTokenIsRefusedWithoutQuotingIt() throws IOException {
        assertThat(refusal(lookup(file(SECRET + "\nother\n"))))
                .contains("more than one line")
                .doesNotContain(SECRET);
        Path binary = Files.write(folder.resolve("binary"), "é".getBytes(StandardCharsets.ISO_8859_1));
        assertThat(refusal(lookup(named(binary)))).contains("not valid UTF-8");
    }

    @Test
    void aWorldReadableFileIsAcceptedWithAWarning() throws IOException {
        SecretFile file = file(SECRET);
        assertThat(found(lookup(file)).warning()).isEmpty();
        Files.setPosixFilePermissions(Path.of(file.path()), PosixFilePermissions.fromString("rw-r--r--"));

        SecretLookup.Found found = found(lookup(file));
        assertThat(found.secret().reveal()).isEqualTo(SECRET);
        assertThat(found.warning())
                .hasValueSatisfying(warning ->
                        assertThat(warning.toString()).startsWith("the test: ").contains("chmod 600 " + file.path()));
    }

    @Test
    void nothingThatPrintsALookupShowsTheSecret() throws IOException {
        SecretLookup lookup = lookup(file(SECRET));

        assertThat(lookup.toString()).contains("a secret").doesNotContain(SECRET);
        assertThat(file(SECRET).read().toString()).doesNotContain(SECRET);
    }

    private SecretFile file(String content) throws IOException {
        Path file = Files.writeString(folder.resolve("token"), content);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        return named(file);
    }

    private static SecretFile named(Path path) {
        return new SecretFile(path.toString(), "the test");
    }

    private static SecretLookup lookup(SecretFile file) {
        return SecretLookup.of(SecretName.CLIENT_TOKEN, Map.of(), Optional.of(file));
    }

    private static SecretLookup.Found found(SecretLookup lookup) {
        assertThat(lookup).isInstanceOf(SecretLookup.Found.class);
        return (SecretLookup.Found) lookup;
    }

    private static String refusal(SecretLookup lookup) {
        assertThat(lookup).isInstanceOf(SecretLookup.Refused.class);
        return ((SecretLookup.Refused) lookup).problem().toString();
    }
}
