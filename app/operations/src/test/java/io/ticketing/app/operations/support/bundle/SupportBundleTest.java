package io.ticketing.app.operations.support.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SupportBundleTest {
    private static final String CLIENT = "client-secret-of-the-test-51";
    private static final String OBSERVER = "observer-secret-of-the-test-52";
    private static final String UNKNOWN = "a-secret-that-nothing-names-53";

    @TempDir
    private Path folder;

    private final Map<String, String> environment = new HashMap<>();

    private Map<String, String> write() throws IOException {
        SupportBundle bundle = new SupportBundle(
                "1.2.3",
                environment,
                Optional.of(folder.resolve("console.json")),
                Optional.of(folder.resolve("log")),
                () -> Instant.parse("2026-12-09T10:00:00Z"));
        Path file = folder.resolve("out.zip");
        bundle.writeTo(file);
        return read(file);
    }

    private static Map<String, String> read(Path file) throws IOException {
        Map<String, String> entries = new LinkedHashMap<>();
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                entries.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return entries;
    }

    @Test
    void aTokenIsRemovedEvenIfItsVariableEndsWithALineBreak() {
        assertThat(SecretScrubber.of(Map.of("TICKETING_CLIENT_TOKEN", "sesame\n"))
                        .scrub("open sesame now"))
                .isEqualTo("open [removed] now");
    }

    @Test
    void tokensAreRemovedFromEveryEntry() throws Exception {
        Path tokenFile = Files.writeString(folder.resolve("observer-token"), OBSERVER + "\n");
        environment.put("TICKETING_CLIENT_TOKEN", CLIENT);
        environment.put("TICKETING_OBSERVER_TOKEN_FILE", tokenFile.toString());
        environment.put("TICKETING_METRICS", CLIENT);
        environment.put("cluster_peers", "a:1," + OBSERVER);
        environment.put("HOME_OF_SOMEBODY", "not ours");
        Files.writeString(
                folder.resolve("console.json"),
                "{\"name\":\"" + CLIENT + "\",\"clientToken\": \"" + UNKNOWN + "\",\"server\":\"a:5225\"}");
        Path logs = Files.createDirectory(folder.resolve("log"));
        Files.writeString(
                logs.resolve("ticketing.log"), "INFO with " + CLIENT + " and " + OBSERVER + "\npassword=" + UNKNOWN);
        Files.writeString(logs.resolve("ticketing.log." + CLIENT), "old");

        Map<String, String> entries = write();

        assertThat(entries.toString())
                .contains("INFO with ")
                .doesNotContain(CLIENT)
                .doesNotContain(OBSERVER)
                .doesNotContain(UNKNOWN)
                .doesNotContain("HOME_OF_SOMEBODY");
        assertThat(new String(Files.readAllBytes(folder.resolve("out.zip")), StandardCharsets.ISO_8859_1))
                .doesNotContain(CLIENT);
        assertThat(entries.get("environment.txt"))
                .contains("TICKETING_CLIENT_TOKEN=[removed]", "cluster_peers=a:1,[removed]");
        assertThat(entries.get("settings.json")).contains("\"server\":\"a:5225\"");
        assertThat(entries.get("logs/ticketing.log")).contains("INFO with [removed] and [removed]");
    }

    @Test
    void withoutSettingsAndLogsTheBundleHasOnlySystemInformation() throws Exception {
        Map<String, String> entries = write();
        assertThat(entries).containsOnlyKeys("about.txt", "jvm.txt", "libraries.txt", "environment.txt");
        assertThat(entries.get("about.txt"))
                .contains("ticketing 1.2.3", "2026-12-09T10:00:00Z", "java ", "processors ");
    }

    @Test
    void anExistingFileIsNotOverwritten() throws Exception {
        write();
        assertThatThrownBy(this::write).isInstanceOf(FileAlreadyExistsException.class);
    }

    @Test
    void theArgumentsOfATunnelCommandAreRemoved() {
        String saved = "\"client\" : \"db7:5225 via command:forward -p \\\"s3cret\\\" {local}:{port}\",";

        assertThat(SecretScrubber.of(Map.of()).scrub(saved))
                .isEqualTo("\"client\" : \"db7:5225 via command:forward [removed]\",");
    }
}
