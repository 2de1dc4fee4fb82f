package io.ticketing.server.config;

import java.nio.file.Path;

/**
 * The settings for mutual TLS between nodes.
 *
 * @param authorities the PEM file with the only certificate authorities that nodes trust
 * @param own the certificate and key that this node presents, both as a server and as a client
 */
public record PeerTls(Path authorities, TlsFiles own) {}
