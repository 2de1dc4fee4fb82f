package io.ticketing.server.certificate;

/**
 * That a certificate ends soon, or is not valid.
 *
 * @param stopsConnections whether nobody who checks certificates can connect now
 * @param sentence for people, with the next move
 */
public record CertificateNotice(boolean stopsConnections, String sentence) {}
