package io.ticketing.app.operations.platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Shows whether the file at a path has changed, without reading it.
 *
 * @param identity differs when a link leads to another file, to which Nix and Kubernetes may give the same time and size
 */
public record FileVersion(
        FileTime modified, long bytes, @Nullable Object identity) {
    /** Returns the version of the file to which the path leads, or empty if there is none or it cannot be examined. */
    public static Optional<FileVersion> of(Path path) {
        try {
            BasicFileAttributes now = Files.readAttributes(path, BasicFileAttributes.class);
            return Optional.of(new FileVersion(now.lastModifiedTime(), now.size(), now.fileKey()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
