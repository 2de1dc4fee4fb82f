package io.ticketing.app.keyring;

import io.ticketing.secret.SecretName;

/**
 * Which secret of which server. The addresses are part of it, so that no server is ever told what was kept for another one,
 * whatever it is called.
 *
 * @param server its client addresses as a profile has them
 */
public record SecretId(SecretName secret, String server) {
    /** What people read in the key ring's own window. */
    String title() {
        return "Ticketing " + secret.title() + " of " + server;
    }

    /** The secret's name among the attributes of an entry: "client-token". */
    String kind() {
        return secret.title().replace(' ', '-');
    }
}
