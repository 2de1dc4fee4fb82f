package io.ticketing.app.operations.settings.keyring;

import io.ticketing.secret.SecretName;

/**
 * Identifies one secret of one server. A server is identified by its addresses and its tunnel rather than its name, so that a secret
 * is never sent to a different server.
 *
 * @param server the identity of the server's profile
 */
public record SecretId(SecretName secret, String server) {
    /** Returns the label that users see in the keyring's own application. */
    String title() {
        return "Ticketing " + secret.title() + " of " + server;
    }

    /** Returns the secret's name as an attribute of a keyring entry, such as "client-token". */
    String kind() {
        return secret.title().replace(' ', '-');
    }
}
