package io.ticketing.server.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Where a server's certificate is.
 *
 * @param certificate its chain in PEM form, in any order
 * @param key its private key in PEM form (PKCS #8), without a password; may be the same file
 */
public record TlsFiles(Path certificate, Path key) {
    /** Differs from an earlier result once one of the files was written or, where the system tells it, got other permissions. */
    public List<Map<String, Object>> changeTimes() {
        return List.of(timesOf(certificate), timesOf(key));
    }

    private static Map<String, Object> timesOf(Path file) {
        boolean isUnix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
        try {
            return Files.readAttributes(file, isUnix ? "unix:ctime,lastModifiedTime" : "lastModifiedTime");
        } catch (IOException gone) {
            return Map.of();
        }
    }
}
