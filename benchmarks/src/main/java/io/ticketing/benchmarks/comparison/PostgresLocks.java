package io.ticketing.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Uses PostgreSQL's advisory locks. A lock belongs to a session, so each thread keeps a connection of its own. */
final class PostgresLocks implements ComparedLocks {
    private final PostgresServer server;

    private final List<Connection> connections = new ArrayList<>();
    private final Queue<Session> unassigned = new ConcurrentLinkedQueue<>();

    @SuppressWarnings("ThreadLocalUsage") // The sessions belong to this client.
    private final ThreadLocal<Session> session = ThreadLocal.withInitial(unassigned::remove);

    private record Session(PreparedStatement lock, PreparedStatement unlock) {}

    private PostgresLocks(PostgresServer server) {
        this.server = server;
    }

    static PostgresLocks open(Path programs, Path directory) throws IOException, InterruptedException {
        PostgresLocks locks = new PostgresLocks(new PostgresServer(programs, directory.resolve("postgres.log")));
        try {
            locks.server.start();
            locks.connectAll();
            return locks;
        } catch (IOException | SQLException failed) {
            locks.close();
            throw new IOException("Cannot use PostgreSQL: " + failed.getMessage(), failed);
        }
    }

    private void connectAll() throws SQLException {
        for (int i = 0; i < ContendedLoad.THREADS * ThreadKind.values().length; i++) {
            Connection connection = server.connect();
            connections.add(connection);
            unassigned.add(new Session(
                    connection.prepareStatement("select pg_advisory_lock(?)"),
                    connection.prepareStatement("select pg_advisory_unlock(?)")));
        }
    }

    @Override
    public String name() {
        return "PostgreSQL";
    }

    @Override
    public boolean hasFencingTokens() {
        return false;
    }

    @Override
    public long acquire(int key) {
        execute(session.get().lock(), key);
        return 0;
    }

    @Override
    public void release(int key, long fencingToken) {
        execute(session.get().unlock(), key);
    }

    private static void execute(PreparedStatement statement, int key) {
        try {
            statement.setLong(1, key);
            statement.executeQuery().close();
        } catch (SQLException failed) {
            throw new IllegalStateException("The request failed.", failed);
        }
    }

    @Override
    public void close() {
        try (server) {
            for (Connection connection : connections) {
                connection.abort(Runnable::run);
            }
        } catch (SQLException failed) {
            throw new IllegalStateException("Cannot close a connection to PostgreSQL.", failed);
        }
    }
}
