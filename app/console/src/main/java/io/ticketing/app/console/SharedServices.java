package io.ticketing.app.console;

import io.ticketing.app.operations.action.audit.AuditFile;
import io.ticketing.app.operations.analysis.serverstatus.ServerCheck;
import io.ticketing.app.operations.analysis.serverstatus.StatusBoard;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.SerialExecutor;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.SettingsStore;
import io.ticketing.app.operations.settings.discovery.RememberedNodes;
import io.ticketing.app.operations.settings.keyring.TokenStore;
import io.ticketing.app.operations.settings.names.OwnNames;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * What all windows of one console share.
 *
 * @param worker sorts and filters the displayed data
 * @param reader reads the results of drills and compares recordings. That can take minutes, so it must not share the
 *     thread that sorts tables
 * @param slowWork runs tasks that may block on user input or on the keyring
 */
public record SharedServices(
        SettingsFile file,
        SettingsStore settings,
        ConsoleSecrets secrets,
        TokenStore tokens,
        AuditFile audit,
        RememberedNodes nodes,
        StatusBoard statuses,
        ExecutorService worker,
        ExecutorService reader,
        ExecutorService slowWork)
        implements AutoCloseable {
    /** How long a diagnosis waits for the table of names before it begins without it. */
    static final Duration NAMES_TIMEOUT = Duration.ofSeconds(5);

    public static SharedServices of(SettingsFile file, SettingsStore settings, ConsoleSecrets secrets) {
        TokenStore tokens = TokenStore.beside(file);
        TokenStore quiet = tokens.forBackground();
        return of(
                file,
                settings,
                secrets,
                tokens,
                nodes -> new ServerCheck(
                        server -> quiet.findWithoutPrompt(server.tokens(), server.id()), nodes, namesIn(file)));
    }

    /** Reads tables of names on a thread of their own, because a shared folder that hangs must not stop the checks. */
    private static Function<Target, OwnNames> namesIn(SettingsFile file) {
        Executor disk = Executors.newSingleThreadExecutor(
                Thread.ofVirtual().name("start-page-names").factory());
        return server -> CompletableFuture.supplyAsync(() -> file.readNames(server, _ -> {}), disk)
                .completeOnTimeout(OwnNames.NONE, NAMES_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Creates the services with the given store of tokens, and the given check of the servers on the start page. */
    public static SharedServices of(
            SettingsFile file,
            SettingsStore settings,
            ConsoleSecrets secrets,
            TokenStore tokens,
            Function<RememberedNodes, StatusBoard.Check> check) {
        RememberedNodes nodes =
                new RememberedNodes(file, () -> settings.current().profiles());
        return new SharedServices(
                file,
                settings,
                secrets,
                tokens,
                new AuditFile(file.auditPath()),
                nodes,
                new StatusBoard(
                        check.apply(nodes),
                        Thread.ofPlatform().name("console-status").daemon()::start,
                        InstantSource.system()),
                new SerialExecutor("console-worker"),
                new SerialExecutor("console-reader"),
                new SerialExecutor("console-slow-work"));
    }

    @Override
    public void close() {
        worker.shutdown();
        slowWork.shutdownNow();
        reader.shutdownNow();
        settings.close();
    }
}
