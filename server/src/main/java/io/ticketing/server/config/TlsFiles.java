package io.ticketing.server.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The files that hold a server's certificate and key.
 *
 * @param certificate the certificate chain in PEM format, in any order
 * @param key the unencrypted private key in PEM format (PKCS #8, PKCS #1 or SEC 1); it may be the same file
 */
public record TlsFiles(Path certificate, Path key) {
    /**
     * Returns the files' timestamps. The result changes when either file is written or, on Unix, its permissions
     * change.
     */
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
