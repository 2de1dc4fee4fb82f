package io.ticketing.server.journal;

import io.ticketing.file.WholeFile;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.slf4j.LoggerFactory;

/**
 * Makes the number by which a server tells its own history and journal from those of another. So it never comes from the
 * history's directory, which may be a copy. See docs/journal.md.
 */
public final class ServiceId {
    private static final String FILE = "service.txt";
    private static final Path MACHINE = Path.of("/etc/machine-id");

    private ServiceId() {}

    /** Returns the number for a name that no other service has. It does not reveal the name. */
    public static long of(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
    }

    /** Returns the number of a single server, which moves with its locks. The server must have claimed the directory. */
    public static long ofDataDirectory(Path directory) {
        Path file = directory.resolve(FILE);
        try {
            if (Files.notExists(file)) {
                WholeFile.write(file, UUID.randomUUID() + "\n");
            }
            return of(Files.readString(file, StandardCharsets.ISO_8859_1));
        } catch (IOException unusable) {
            LoggerFactory.getLogger(ServiceId.class)
                    .warn(
                            "{} cannot be used: {}. The server takes its earlier history for another server's. Locks are not affected.",
                            file,
                            Problem.from(unusable));
            return ofPlace(directory.toAbsolutePath().toString());
        }
    }

    /** Returns the number of a server or relay that has only its place on this machine. A host name would change with each container. */
    public static long ofPlace(String place) {
        try {
            return of(Files.readString(MACHINE, StandardCharsets.ISO_8859_1) + place);
        } catch (IOException notLinux) {
            return of(place);
        }
    }
}
