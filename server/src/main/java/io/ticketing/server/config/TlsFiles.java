package io.ticketing.server.config;

import java.nio.file.Path;

/**
 * Where a server's certificate is.
 *
 * @param certificate its chain in PEM form, in any order
 * @param key its private key in PEM form (PKCS #8), without a password; may be the same file
 */
public record TlsFiles(Path certificate, Path key) {}
