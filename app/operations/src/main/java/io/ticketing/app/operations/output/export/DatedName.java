package io.ticketing.app.operations.output.export;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.stream.Stream;

/** Names the files that the console saves without asking where. */
public final class DatedName {
    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyy-MM-dd-HHmmss", Locale.ROOT);

    private DatedName() {}

    /** Creates the directory if necessary, and returns a name that no file in it has with any of these endings. */
    public static String free(Path folder, String prefix, Instant moment, String... endings) throws IOException {
        Files.createDirectories(folder);
        String wanted = prefix + STAMP.format(moment.atZone(ZoneId.systemDefault()));
        return Stream.iterate(1, number -> number + 1)
                .map(number -> number == 1 ? wanted : wanted + "-" + number)
                .filter(name -> Stream.of(endings).noneMatch(ending -> Files.exists(folder.resolve(name + ending))))
                .findFirst()
                .orElseThrow();
    }
}
