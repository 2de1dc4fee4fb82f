/**
 * TLS for clients. The client verifies the server's certificate, and the server does not ask for a client certificate.
 * See {@code docs/tls.md}.
 */
@NullMarked
package io.ticketing.tls;

import org.jspecify.annotations.NullMarked;
