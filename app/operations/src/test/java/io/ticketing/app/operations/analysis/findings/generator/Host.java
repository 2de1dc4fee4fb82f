package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.auth.Credential;

/** A simulated machine with clients. Like Linux, it allocates source ports in small random steps. */
public final class Host {
    private static final int FIRST_PORT = 32_768;
    private static final int PORTS = 28_232;

    private final String address;
    private final Credential credential;
    private final Dice dice;
    private int offset;

    Host(String address, Dice dice) {
        this("", address, dice);
    }

    Host(String tokenName, String address, Dice dice) {
        this.credential = new Credential(tokenName, ClientToken.NONE);
        this.address = address;
        this.dice = dice;
        this.offset = dice.count(0, PORTS - 1);
    }

    Credential credential() {
        return credential;
    }

    HostPort nextAddress() {
        offset = (offset + 2 * dice.count(1, 8)) % PORTS;
        return new HostPort(address, FIRST_PORT + offset);
    }

    String address() {
        return address;
    }
}
