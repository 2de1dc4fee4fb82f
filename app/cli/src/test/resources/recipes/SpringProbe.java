import io.ticketing.lock.Locks;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.PreparedStatementCreator;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.TransactionException;

/** Calls the Spring recipe under one kind of trouble, and says what came of it. */
record SpringProbe(String url, Locks locks, Connection db, Runnable endTheHold) {
    String callInATransaction() {
        SpringShop shop = SpringShop.open(locks, db, () -> {});
        return shop.transactions().execute(status -> deposit(shop));
    }

    String nestTwoCalls() throws Exception {
        SpringShop shop = SpringShop.open(locks, db, () -> {});
        StringBuilder inner = new StringBuilder();
        boolean outer = shop.bank().update(42, balance -> {
            inner.append(deposit(shop));
            return balance + 10;
        });
        return "outer: " + outer + ", inner: " + inner;
    }

    /** The application carries on after its entry was refused, although that has spoilt the transaction. */
    String catchTheErrorOfAWrite() {
        JdbcTemplate careless = new JdbcTemplate(new SingleConnectionDataSource(db, true)) {
            @Override
            public int update(PreparedStatementCreator statement) {
                try {
                    return super.update(statement);
                } catch (DataIntegrityViolationException refused) {
                    return 0;
                }
            }
        };
        careless.execute("ALTER TABLE entries ADD CHECK (amount > 1)");
        return deposit(SpringShop.open(locks, careless, () -> {}));
    }

    /** The holder stands still before this commit, counted from 1, until its successor has finished. */
    String freezeBefore(int commit) throws Exception {
        SpringShop next = SpringShop.open(locks, db, () -> {});
        FutureTask<String> successor = new FutureTask<>(() -> deposit(next));
        AtomicInteger commits = new AtomicInteger();
        try (Connection connection = DriverManager.getConnection(url)) {
            String holder = deposit(SpringShop.open(locks, connection, () -> {
                if (commits.incrementAndGet() == commit) {
                    endTheHold.run();
                    new Thread(successor).start();
                    unchecked(() -> successor.get(1, TimeUnit.MINUTES));
                }
            }));
            return "holder: " + holder + ", successor: " + successor.get(0, TimeUnit.SECONDS);
        }
    }

    private static String deposit(SpringShop shop) {
        try {
            return unchecked(() -> shop.bank().update(42, balance -> balance + 1)).toString();
        } catch (TransactionException | UncategorizedSQLException refused) {
            return refused.getClass().getSimpleName();
        }
    }

    private static <T> T unchecked(Callable<T> call) {
        try {
            return call.call();
        } catch (RuntimeException failure) {
            throw failure;
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }
}
