import io.ticketing.lock.LockException;
import io.ticketing.lock.Locks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongUnaryOperator;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

/** Does in Java what worker.py does. It is a resource because it can only be compiled together with the recipes. */
public final class Worker {
    private final Locks locks = Locks.connect(System.getenv("TICKETING_SERVERS"));
    private final Connection db;
    private final int worker;
    private final int periodSeconds;
    private double asked;
    private SpringShop shop;

    private Worker(int worker, int periodSeconds) throws IOException, SQLException {
        this.db = DriverManager.getConnection(Files.readString(Path.of("database")));
        this.worker = worker;
        this.periodSeconds = periodSeconds;
        sql("INSERT INTO workers VALUES (?)", worker);
    }

    public static void main(String[] args) throws Exception {
        Worker worker = new Worker(Integer.parseInt(args[1]), Integer.parseInt(args[2]));
        while (true) {
            worker.call(args[0]);
            pause(0.1);
        }
    }

    private void call(String name) throws Exception {
        asked = now();
        switch (name) {
            case "update-a-row-java" -> deposit(change -> Accounts.update(locks, db, 42, change));
            case "spring-java" -> depositWithSpring();
            case "scheduled-job-java" -> {
                ScheduledJob.run(locks, this::increment);
                awaitSchedule();
            }
            case "scheduled-job-shedlock" -> {
                ShedLockJob.run(locks, this::increment);
                awaitSchedule();
            }
            case "leader-java" -> Leader.run(locks, "java:leader", this::increment);
            case "long-work-java" -> {
                long steps = Long.parseLong(System.getenv().getOrDefault("STEPS", "1000000"));
                LongWork.run(locks, db, 7, steps, step -> Long.toString(work(step)));
                System.exit(0);
            }
            case "only-once-java" -> mayThrow(this::notifyOnce);
            case "at-most-n-java" -> mayThrow(() -> Slots.tryRun(locks, () -> work(0)));
            default -> throw new IllegalArgumentException("There is no recipe " + name + ".");
        }
    }

    /** Calls a recipe whose page leaves the exception to the caller. */
    private static void mayThrow(Runnable recipe) {
        try {
            recipe.run();
        } catch (LockException failed) {
            System.err.println(failed.getMessage());
        }
    }

    private void notifyOnce() {
        if (Once.isFirst(locks, (long) asked)) {
            work((long) asked);
        }
    }

    private interface Update {
        boolean apply(LongUnaryOperator change) throws Exception;
    }

    private void depositWithSpring() throws Exception {
        if (shop == null) {
            shop = SpringShop.open(locks, DriverManager.getConnection(Files.readString(Path.of("database"))), () -> {});
        }
        try {
            deposit(change -> shop.bank().update(42, change));
        } catch (TimeoutException | LockException notWritten) {
            System.err.println(notWritten.getMessage());
        } catch (DataAccessException | TransactionException rolledBack) {
            // PostgreSQL closes the connection of a transaction that stood idle for too long. A pool would replace it.
            System.err.println(rolledBack.getMessage());
            shop = null;
        }
    }

    private void deposit(Update update) throws Exception {
        AtomicLong balance = new AtomicLong();
        if (update.apply(old -> balance.addAndGet(work(old) + 1))) {
            sql("INSERT INTO increments VALUES (?)", balance.get());
        }
    }

    private void increment(long token) {
        long value = sql("UPDATE counter SET fence = GREATEST(fence, ?) RETURNING value", token) + 1;
        work(token);
        if (sql("UPDATE counter SET value = ? WHERE fence = ?", value, token) == 1) {
            sql("INSERT INTO increments VALUES (?)", value);
        }
    }

    private long work(long subject) {
        long run = sql("INSERT INTO runs VALUES (?, ?, ?, ?, NULL) RETURNING id", worker, subject, asked, now());
        pause(0.3);
        while (Files.exists(Path.of("stall-" + run))) {
            pause(0.05);
        }
        sql("UPDATE runs SET ended = ? WHERE id = ?", now(), run);
        return subject;
    }

    private void awaitSchedule() {
        pause(periodSeconds - (now() - 0.6 * worker) % periodSeconds);
    }

    /** Returns the statement's value, or else the number of rows that it changed. */
    private long sql(String text, Object... values) {
        try (PreparedStatement statement = db.prepareStatement(text)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            if (!statement.execute()) {
                return statement.getUpdateCount();
            }
            try (ResultSet row = statement.getResultSet()) {
                row.next();
                return row.getLong(1);
            }
        } catch (SQLException failed) {
            throw new IllegalStateException(failed);
        }
    }

    private static double now() {
        return System.nanoTime() / 1e9;
    }

    private static void pause(double seconds) {
        double end = now() + seconds;
        while (now() < end) {
            LockSupport.parkNanos((long) ((end - now()) * 1e9));
        }
    }
}
