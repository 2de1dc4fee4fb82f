package io.ticketing.server.certificate;

/**
 * A notice that a certificate expires soon or is not valid.
 *
 * @param stopsConnections whether every client that verifies certificates now fails to connect
 * @param sentence a message for the operator that includes what to do
 */
public record CertificateNotice(boolean stopsConnections, String sentence) {}
