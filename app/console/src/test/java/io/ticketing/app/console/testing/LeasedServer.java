package io.ticketing.app.console.testing;

import static io.ticketing.app.operations.testing.Observed.SECOND;

import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.MatrixRow;

/**
 * Scripts four minutes of a server with leases of 30 s, which are too short for a job, tight for an import and right
 * for carts. Orders are never released.
 */
public final class LeasedServer {
    private LeasedServer() {}

    public static void play(ConsoleFixture console) {
        long now = System.nanoTime();
        EventScript script = new EventScript(now - 240 * SECOND);
        for (int round = 0; round < 5; round++) {
            int token = 100 * (round + 1);
            script.granted(1, token, "billing:run").granted(3, token + 1, "import/" + round);
            for (int cart = 2; cart < 28; cart++) {
                script.granted(4 + cart % 3, token + cart, "cart:" + (token + cart))
                        .after(SECOND / 5)
                        .released(MatrixRow.R1, 4 + cart % 3, token + cart, 200, "cart:" + (token + cart))
                        .after(4 * SECOND / 5);
            }
            script.released(MatrixRow.R1, 3, token + 1, 26_000, "import/" + round)
                    .after(4 * SECOND)
                    .expired(1, token, 30_000, "billing:run")
                    .granted(2, token + 50, "billing:run")
                    .after(8 * SECOND)
                    .notCurrent(1, token, "billing:run")
                    .after(4 * SECOND)
                    .released(MatrixRow.R1, 2, token + 50, 12_000, "billing:run")
                    .after(6 * SECOND);
        }
        console.network.snapshot(
                Observed.held("order:17", 901, now + 25 * SECOND),
                Observed.held("order:18", 902, now + 25 * SECOND),
                Observed.held("tenant:acme", 903, now + 25 * SECOND));
        console.network.send(new Signal.Events(script.take(), 0));
    }
}
