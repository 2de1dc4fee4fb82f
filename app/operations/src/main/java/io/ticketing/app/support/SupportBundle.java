package io.ticketing.app.support;

import io.ticketing.app.log.LogFile;
import io.ticketing.app.settings.SettingsFile;
import io.ticketing.file.WholeFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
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

/** A zip file with what somebody needs to help: versions, settings, logs, facts. Every text in it goes through the scrubber. */
public final class SupportBundle {
    private static final int MOST_LOGS = 8;
    private static final int LONGEST_LOG_BYTES = 2 * 1024 * 1024;

    private final String version;
    private final Map<String, String> environment;
    private final Optional<Path> settings;
    private final Optional<Path> logs;
    private final InstantSource wall;

    /**
     * What goes into it.
     *
     * @param environment such as {@link System#getenv()}
     * @param settings the console's, may be missing
     * @param logs a folder, may be missing
     */
    public SupportBundle(
            String version,
            Map<String, String> environment,
            Optional<Path> settings,
            Optional<Path> logs,
            InstantSource wall) {
        this.version = version;
        this.environment = environment;
        this.settings = settings;
        this.logs = logs;
        this.wall = wall;
    }

    /** Of this program, with the console's usual settings and log. */
    public static SupportBundle ofThisProgram() {
        String packaged = SupportBundle.class.getPackage().getImplementationVersion();
        return new SupportBundle(
                packaged == null ? "development" : packaged,
                System.getenv(),
                SettingsFile.standard().map(SettingsFile::path),
                LogFile.folder(),
                InstantSource.system());
    }

    /**
     * Writes the file, which must not be there yet.
     *
     * @return the names of what is in it
     * @throws IOException if it is there, or cannot be written
     */
    public List<String> writeTo(Path file) throws IOException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new FileAlreadyExistsException(file.toString());
        }
        return replace(file);
    }

    /** The same over a file that may be there, and that stays if this fails. */
    public List<String> replace(Path file) throws IOException {
        Map<String, String> texts = new LinkedHashMap<>();
        Instant now = wall.instant();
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
            return files.filter(Files::isRegularFile).sorted().limit(MOST_LOGS).toList();
        }
    }

    /** The end of a log is what matters. */
    private static String tail(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int start = Math.max(0, bytes.length - LONGEST_LOG_BYTES);
        return new String(bytes, start, bytes.length - start, StandardCharsets.UTF_8);
    }

    private void zip(Map<String, String> texts, OutputStream out, Instant now) throws IOException {
        Scrubber scrubber = Scrubber.of(environment);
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
