package io.ticketing.benchmarks.comparison;

import io.ticketing.client.ClientOptions;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * Runs the first load of {@link ClusterComparison} on a cluster that another process has just started. It is a program
 * of its own, because the client is cold too in the first round of a comparison.
 *
 * <p>The first argument is {@link #FIRST} to stop after the first round, or {@link #STEADY} to go on to the measured
 * rounds. The others are {@code etcd URLS} or {@code ticketing ADDRESSES FINGERPRINT}. A result is a line with one of
 * the two words and the operations a second.
 */
public final class ColdClient {
    public static final String FIRST = "first";
    public static final String STEADY = "steady";
    private static final Duration ROUND_LENGTH = ClusterComparison.FIRST_ROUND_LENGTH;
    /** In a comparison, the client connects while the other services start, and so before the first round. */
    private static final Duration TIME_TO_CONNECT = Duration.ofSeconds(3);

    private ColdClient() {}

    public static void main(String[] arguments) {
        try {
            ComparedLocks locks = connect(arguments);
            Thread.sleep(TIME_TO_CONNECT);
            if (arguments[0].equals(STEADY)) {
                runUntilSteady(locks);
            } else {
                runFirstRound(locks);
            }
            System.exit(0);
        } catch (Exception failure) {
            // The clients' threads would keep the process alive.
            failure.printStackTrace();
            System.exit(1);
        }
    }

    private static ComparedLocks connect(String[] arguments)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        List<String> nodes = List.of(arguments[2].split(","));
        if (arguments[1].equals("etcd")) {
            return EtcdLocks.connect(nodes, new MemberProcesses());
        }
        List<HostPort> addresses =
                nodes.stream().map(node -> HostPort.parse(node, 0)).toList();
        return TicketingLocks.connect(ClientOptions.to(addresses.getFirst())
                .withAddresses(addresses)
                .withIdentity(Optional.of(IdentityFingerprint.parse(arguments[3]))));
    }

    private static void runFirstRound(ComparedLocks locks) throws IOException, InterruptedException {
        try (Side side = Side.of(() -> locks)) {
            print(FIRST, side.run(Comparison.FIRST_LOAD, ThreadKind.VIRTUAL, ROUND_LENGTH));
        }
    }

    private static void runUntilSteady(ComparedLocks locks) throws IOException, InterruptedException {
        try (Comparison comparison = new Comparison()) {
            Contender contender = new Contender(comparison.add(() -> locks), ThreadKind.VIRTUAL);
            LoadResults results = comparison.runFirstLoad(ROUND_LENGTH, Comparison.DEFAULT_ROUNDS);
            print(FIRST, results.firstRound(contender));
            print(STEADY, results.medians(contender));
        }
    }

    private static void print(String word, Round round) {
        System.out.println(word + " " + round.opsPerSecond());
    }
}
