package io.ticketing.benchmarks.comparison;

import io.ticketing.benchmarks.Loopback;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A new PostgreSQL server with a random password. Its files are in the system's temporary directory, so that the user
 * {@code nobody} can reach them. That is no advantage, because advisory locks are never written to disk.
 */
final class PostgresServer implements AutoCloseable {
    private static final String DATABASE_USER = "bench";
    private static final int STILL_STARTING = 1;

    /** PostgreSQL refuses to run as root. */
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

    private final Path programs;
    private final Path log;
    private final Path directory = Files.createTempDirectory("ticketing-bench-");
    private final HostPort address = Loopback.freeAddress();
    private final String password = UUID.randomUUID().toString();
    private final MemberProcesses processes = new MemberProcesses();

    PostgresServer(Path programs, Path log) throws IOException {
        this.programs = programs;
        this.log = log;
    }

    /** Returns when the server accepts sessions. */
    void start() throws IOException, InterruptedException {
        Path passwordFile = Files.writeString(directory.resolve("password"), password);
        if (IS_ROOT) {
            UserPrincipal nobody =
                    directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody");
            Files.setOwner(passwordFile, nobody);
            Files.setOwner(directory, nobody);
        }
        if (exitCodeOf(command(
                        "initdb",
                        "--pgdata=data",
                        "--username=" + DATABASE_USER,
                        "--auth=scram-sha-256",
                        "--pwfile=password",
                        "--no-sync",
                        "--no-locale"))
                != 0) {
            throw new IOException("PostgreSQL could not create its database. Its output is in " + log + ".");
        }
        processes.startListening(
                command(
                        "postgres",
                        "-D",
                        "data",
                        "--listen_addresses=" + address.host(),
                        "--port=" + address.port(),
                        "--unix_socket_directories=",
                        "--max_connections=150",
                        "--autovacuum=off"),
                address,
                log);
        while (exitCodeOf(command("pg_isready", "--host=" + address.host(), "--port=" + address.port()))
                == STILL_STARTING) {
            Thread.sleep(50);
        }
    }

    private ProcessBuilder command(String program, String... arguments) {
        List<String> command = new ArrayList<>(
                IS_ROOT ? List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups") : List.of());
        command.add(programs.resolve(program).toString());
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).directory(directory.toFile());
    }

    private int exitCodeOf(ProcessBuilder command) throws IOException, InterruptedException {
        return command.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start()
                .waitFor();
    }

    Connection connect() throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://" + address + "/postgres?sslmode=disable", DATABASE_USER, password);
    }

    @Override
    public void close() {
        processes.close();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList().reversed()) {
                Files.delete(file);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException("Cannot delete " + directory + ".", failed);
        }
    }
}
