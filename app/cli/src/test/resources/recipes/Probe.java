import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.testing.Servers;
import io.ticketing.app.system.manual.ExampleFixture;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.lock.HeldLock;
import io.ticketing.lock.HeldLockInfo;
import io.ticketing.lock.Locks;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.TicketingServer;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Does in Java what probe.py does. It is a resource because it can only be compiled together with the recipes. */
public record Probe(boolean isAccount, String url, TicketingServer server, Locks locks, Connection db) {
    private interface Hook {
        void run() throws Exception;
    }

    public static String run(String page, String trial, String url, TicketingServer server) throws Exception {
        try (Locks locks = Locks.connect(ExampleFixture.targetOf(server).clientText());
                Connection db = DriverManager.getConnection(url)) {
            // A successor that is blocked then fails, instead of hanging the test.
            execute(db, "SET lock_timeout = '5s'");
            Probe probe = new Probe(page.equals("update-a-row"), url, server, locks, db);
            SpringProbe spring = new SpringProbe(url, locks, db, probe::endTheHold);
            return switch (trial) {
                case "connections" -> probe.connections();
                case "freezes" -> probe.freezeAfter(1);
                case "missing-row" -> probe.missingRow();
                case "lost-slot" -> probe.lostSlot();
                case "in-a-transaction" -> spring.callInATransaction();
                case "nested" -> spring.nestTwoCalls();
                case "caught-error" -> spring.catchTheErrorOfAWrite();
                case "frozen-after-the-read" -> spring.freezeBefore(1);
                case "frozen-after-the-write" -> spring.freezeBefore(2);
                default -> throw new IllegalArgumentException("There is no trial " + trial + ".");
            };
        }
    }

    private String connections() throws Exception {
        addRow(1);
        db.setAutoCommit(false);
        String report = offer("without auto-commit");
        execute(db, "INSERT INTO workers VALUES (0)");
        report += offer("with uncommitted work");
        db.rollback();
        return report + "locks taken: " + (nextToken() - 1) + ", stored: " + stored(1) + "\n";
    }

    private String offer(String kind) throws Exception {
        boolean wasAutoCommit = db.getAutoCommit();
        try {
            call(db, 1);
            return kind + ": accepted\n";
        } catch (IllegalArgumentException refused) {
            assertThat(refused).hasMessageContaining("auto-commit");
            assertThat(db.getAutoCommit()).isEqualTo(wasAutoCommit);
            return kind + ": refused\n";
        }
    }

    /** The holder stands still while its successor works, on a row of their own. Goes on with the next statement. */
    private String freezeAfter(int statement) throws Exception {
        int row = 100 + statement;
        addRow(row);
        AtomicInteger statements = new AtomicInteger();
        List<Boolean> reports = new ArrayList<>();
        Hook freeze = () -> {
            if (statements.incrementAndGet() == statement) {
                endTheHold();
                reports.add(call(db, row));
            }
        };
        try (Connection holder = DriverManager.getConnection(url)) {
            reports.add(call(hooked(Connection.class, holder, freeze), row));
        }
        if (reports.size() == 1) {
            return "";
        }
        return Collections.frequency(reports, true) + " reported " + stored(row) + " stored\n" + freezeAfter(statement + 1);
    }

    private String missingRow() throws InterruptedException {
        try {
            return call(db, 1) + "\n";
        } catch (SQLException missing) {
            return missing.getMessage() + "\n";
        }
    }

    private String lostSlot() throws InterruptedException {
        // A try fails if the client cannot connect in time, so connect with a request that waits.
        nextToken();
        return Slots.tryRun(locks, this::endTheHold) ? "the work has run\n" : "no slot\n";
    }

    /** Returns whether the recipe reports its work as done. */
    private boolean call(Connection connection, int row) throws SQLException, InterruptedException {
        if (isAccount) {
            return Accounts.update(locks, connection, row, balance -> balance + 1);
        }
        LongWork.run(locks, connection, row, 1, Long::toString);
        return true;
    }

    /** The server numbers its tokens from 1. */
    private long nextToken() throws InterruptedException {
        try (HeldLock lock = locks.acquire("probe", Duration.ofMinutes(1), Duration.ofMinutes(1))) {
            return lock.fencingToken();
        }
    }

    /** Frees the key behind the holder's back, as the end of its lease would. */
    private void endTheHold() {
        try (NettyTicketingClient client = Servers.client(server)) {
            for (HeldLockInfo held : locks.heldLocks()) {
                client.release(new ReleaseRequest(KeySet.of(Key.of(held.key())), held.fencingToken())).join();
            }
        }
    }

    private void addRow(int row) throws SQLException {
        execute(db, (isAccount ? "INSERT INTO accounts VALUES (%s, 0)" : "INSERT INTO tasks VALUES (%s)").formatted(row));
    }

    private long stored(int row) throws SQLException {
        String query = isAccount ? "SELECT balance FROM accounts WHERE id = " : "SELECT count(*) FROM results WHERE task = ";
        try (Statement statement = db.createStatement();
                ResultSet result = statement.executeQuery(query + row)) {
            result.next();
            return result.getLong(1);
        }
    }

    private static void execute(Connection db, String sql) throws SQLException {
        try (Statement statement = db.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Wraps a connection and its statements, so that the hook runs after each execution. */
    private static <T> T hooked(Class<T> type, T target, Hook hook) {
        return type.cast(Proxy.newProxyInstance(Probe.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
            Object result;
            try {
                result = method.invoke(target, args);
            } catch (InvocationTargetException failed) {
                throw failed.getCause();
            }
            if (method.getName().startsWith("execute")) {
                hook.run();
            }
            return result instanceof PreparedStatement statement ? hooked(PreparedStatement.class, statement, hook) : result;
        }));
    }
}
