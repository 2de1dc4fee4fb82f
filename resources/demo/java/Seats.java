import io.ticketing.client.ClientOptions;
import io.ticketing.lock.HeldLock;
import io.ticketing.lock.LockException;
import io.ticketing.lock.Locks;
import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Sells numbered seats from three processes, as an application for {@code ticketing drill} to test.
 *
 * <p>The sales are in {@code seats.txt} in the current directory, one seat on each line. Each run starts without sales.
 */
public class Seats {
    private static final String USAGE =
            """
            usage: Seats naive     sell until stopped, and trust the lock alone
                   Seats fenced    sell until stopped, and let the store check the fencing token
                   Seats check     exit with code 1 if a seat was sold twice, or if none was sold""";

    private static final int SELLERS = 3;
    private static final String KEY = "seats:concert";
    private static final Duration WAIT = Duration.ofSeconds(10);
    private static final Duration LEASE = Duration.ofSeconds(3);
    private static final long PAYMENT_MILLIS = 300;
    private static final Path SALES = Path.of("seats.txt");
    private static final Path FENCE = Path.of("seats.fence");

    public static void main(String[] args) throws IOException, InterruptedException {
        switch (String.join(" ", args)) {
            case "naive", "fenced" -> runSellers(args[0]);
            case "seller naive" -> seller(Seats::sellNaively);
            case "seller fenced" -> seller(Seats::sellFenced);
            case "check" -> check();
            default -> fail(USAGE);
        }
    }

    private static void sellNaively(long token) throws IOException, InterruptedException {
        int seat = nextSeat();
        Thread.sleep(PAYMENT_MILLIS);
        addSale(seat);
    }

    private static void sellFenced(long token) throws IOException, InterruptedException {
        // Raise the fence before reading, so that no earlier holder can write between this read and this write.
        boolean isCurrent = writeIfCurrent(token, () -> {});
        int seat = nextSeat();
        Thread.sleep(PAYMENT_MILLIS);
        if (!isCurrent || !writeIfCurrent(token, () -> addSale(seat))) {
            System.out.println("seat " + seat + " was not sold, because token " + token + " is out of date");
        }
    }

    /** Does what a database does with a conditional write: it compares the token and writes in one atomic step. */
    private static boolean writeIfCurrent(long token, Write write) throws IOException {
        try (RandomAccessFile fence = new RandomAccessFile(FENCE.toFile(), "rw");
                FileLock transaction = fence.getChannel().lock()) {
            if (Long.compareUnsigned(token, fence.readLong()) < 0) {
                return false;
            }
            fence.seek(0);
            fence.writeLong(token);
            write.run();
            return true;
        }
    }

    private static int nextSeat() throws IOException {
        return Files.readAllLines(SALES).size() + 1;
    }

    private static void addSale(int seat) throws IOException {
        Files.writeString(SALES, seat + "\n", StandardOpenOption.APPEND);
    }

    private static void seller(Sale sale) throws IOException, InterruptedException {
        turnLoggingOff();
        List<HostPort> nodes = AddressText.clients(System.getenv("TICKETING_SERVERS"));
        ClientOptions options = ClientOptions.to(nodes.get(0))
                .withAddresses(nodes)
                .withClientToken(ClientToken.of(System.getenv().getOrDefault("TICKETING_CLIENT_TOKEN", "")))
                .withIdentity(IdentityFingerprint.ofVariable(System.getenv(IdentityFingerprint.VARIABLE)));
        try (Locks locks = Locks.connect(options)) {
            while (true) {
                try (HeldLock lock = locks.acquire(KEY, WAIT, LEASE)) {
                    sale.sell(lock.fencingToken());
                } catch (LockException failed) {
                    System.out.println("no lock: " + failed.reason());
                }
            }
        }
    }

    /** The class path may contain Logback, which prints every debug message unless it is configured. */
    private static void turnLoggingOff() {
        System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
        System.setProperty("slf4j.internal.verbosity", "WARN");
    }

    private static void runSellers(String mode) throws IOException, InterruptedException {
        Files.writeString(SALES, "");
        Files.write(FENCE, new byte[Long.BYTES]);
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder seller =
                new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), "Seats", "seller", mode);
        List<Process> sellers = new ArrayList<>();
        for (int i = 0; i < SELLERS; i++) {
            sellers.add(seller.inheritIO().start());
        }
        for (Process process : sellers) {
            process.waitFor();
        }
        fail("All sellers have failed.");
    }

    private static void check() throws IOException {
        List<String> sales = Files.readAllLines(SALES);
        long seats = sales.stream().distinct().count();
        System.out.println(sales.size() + " sales of " + seats + " seats");
        System.exit(seats == sales.size() && seats > 0 ? 0 : 1);
    }

    private static void fail(String message) {
        System.err.println(message);
        System.exit(1);
    }

    private interface Sale {
        void sell(long token) throws IOException, InterruptedException;
    }

    private interface Write {
        void run() throws IOException;
    }
}
