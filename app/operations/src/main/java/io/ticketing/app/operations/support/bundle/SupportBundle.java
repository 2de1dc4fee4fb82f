package io.ticketing.app.operations.support.bundle;

import io.ticketing.app.operations.platform.log.LogFile;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.file.WholeFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes a zip file for troubleshooting, with versions, settings, logs and system information. Secrets are removed from
 * every text in it.
 */
public final class SupportBundle {
    private static final int MAX_LOGS = 8;
    private static final int MAX_LOG_BYTES = 2 * 1024 * 1024;

    private final String version;
    private final Map<String, String> environment;
    private final Optional<Path> settings;
    private final Optional<Path> logs;
    private final InstantSource clock;

    /**
     * Creates a bundle.
     *
     * @param environment the environment variables, such as {@link System#getenv()}
     * @param settings the console's settings file, which need not exist
     * @param logs the log directory, which need not exist
     */
    public SupportBundle(
            String version,
            Map<String, String> environment,
            Optional<Path> settings,
            Optional<Path> logs,
            InstantSource clock) {
        this.version = version;
        this.environment = environment;
        this.settings = settings;
        this.logs = logs;
        this.clock = clock;
    }

    /** Creates a bundle for the running program, with the console's default settings file and log directory. */
    public static SupportBundle ofThisProgram() {
        String packaged = SupportBundle.class.getPackage().getImplementationVersion();
        return new SupportBundle(
                packaged == null ? "development" : packaged,
                System.getenv(),
                SettingsFile.ofCurrentUser().map(SettingsFile::path),
                LogFile.directory(),
                InstantSource.system());
    }

    /**
     * Writes the bundle to a new file.
     *
     * @return the names of the entries in the zip file
     * @throws IOException if the file already exists or cannot be written
     */
    public List<String> writeTo(Path file) throws IOException {
        if (Files.exists(file)) {
            throw new FileAlreadyExistsException(file.toString());
        }
        return replace(file);
    }

    /**
     * Writes the bundle, replacing the file if it exists, and returns the names of its entries. If writing fails, the
     * old file is unchanged.
     */
    public List<String> replace(Path file) throws IOException {
        Map<String, String> texts = new LinkedHashMap<>();
        Instant now = clock.instant();
        texts.put("about.txt", SystemFacts.about(version, now));
        texts.put("jvm.txt", SystemFacts.jvm());
        texts.put("libraries.txt", SystemFacts.libraries());
        texts.put("environment.txt", SystemFacts.environment(environment));
        if (settings.isPresent() && Files.isRegularFile(settings.get())) {
            texts.put("settings.json", tail(settings.get()));
        }
        for (Path log : logFiles()) {
            texts.put("logs/" + log.getFileName(), tail(log));
        }
        WholeFile.writeDocument(file, out -> zip(texts, out, now));
        return List.copyOf(texts.keySet());
    }

    private List<Path> logFiles() throws IOException {
        if (logs.isEmpty() || !Files.isDirectory(logs.get())) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(logs.get())) {
            return files.filter(Files::isRegularFile).sorted().limit(MAX_LOGS).toList();
        }
    }

    /** Reads a file, or only its end if it is too large. The end of a log is the most useful part. */
    private static String tail(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int start = Math.max(0, bytes.length - MAX_LOG_BYTES);
        return new String(bytes, start, bytes.length - start, StandardCharsets.UTF_8);
    }

    private void zip(Map<String, String> texts, OutputStream out, Instant now) throws IOException {
        SecretScrubber scrubber = SecretScrubber.of(environment);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> text : texts.entrySet()) {
                ZipEntry entry = new ZipEntry(scrubber.scrub(text.getKey()));
                entry.setTimeLocal(now.atZone(ZoneOffset.UTC).toLocalDateTime());
                zip.putNextEntry(entry);
                zip.write(scrubber.scrub(text.getValue()).getBytes(StandardCharsets.UTF_8));
                zip.closeEntry();
            }
        }
        bytes.writeTo(out);
    }
}
