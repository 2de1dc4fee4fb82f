package io.ticketing.server.check;

import io.ticketing.server.auth.TokenDirectory;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.history.HistoryDirectory;
import io.ticketing.server.loop.HeapEstimator;
import io.ticketing.server.net.FileHandles;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** Checks the conditions for a start that the settings alone do not reveal, such as free ports. It changes nothing. */
public final class StartCheck {
    private static final String CLIENT_TOKEN = "client token";

    private final ServerConfig config;
    private final InstantSource wall;

    /**
     * Creates a check.
     *
     * @param wall the clock that certificate dates are compared with
     */
    public StartCheck(ServerConfig config, InstantSource wall) {
        this.config = config;
        this.wall = wall;
    }

    /** Runs all checks in the order of a real start. It may wait a few seconds for other nodes. */
    public List<StartFinding> check() {
        List<StartFinding> all = new ArrayList<>(tokens());
        all.addAll(new CertificateCheck(config, wall).check());
        all.addAll(new PortsCheck(config).check());
        all.add(fileHandles());
        HeapEstimator.of(config)
                .shortageToHold(config.limits().keys())
                .ifPresent(shortage -> all.add(StartFinding.warning("memory", shortage)));
        config.historyDirectory().map(StartCheck::history).ifPresent(all::add);
        config.log().ifPresent(log -> all.addAll(new NodeCheck(log).check()));
        return all;
    }

    /**
     * Checks the directory in which the server records past lock events. A problem is only a warning, because the
     * server can start without the directory.
     */
    private static StartFinding history(Path directory) {
        String what = "history directory";
        return HistoryDirectory.problemOf(directory)
                .map(problem -> StartFinding.warning(
                        what,
                        "the history would be kept only in memory, because it cannot be written to " + directory + ": "
                                + problem + "."))
                .orElseGet(() -> StartFinding.fine(what, directory + " can be used"));
    }

    private StartFinding fileHandles() {
        return FileHandles.ofThisProcess()
                .shortageFor(config.limits())
                .map(shortage -> StartFinding.warning("open files", shortage))
                .orElseGet(() -> StartFinding.fine(
                        "open files", "enough for " + config.limits().connections() + " connections"));
    }

    private StartFinding unnamedToken() {
        return StartFinding.fine(
                CLIENT_TOKEN,
                config.clientToken().isNone() ? "none; only this machine may connect" : "given, not shown");
    }

    private StartFinding namedTokens(TokenDirectory directory) {
        String unnamed = config.clientToken().isNone() ? "" : ", and one without a name";
        return switch (directory.read()) {
            case TokenDirectory.Usable usable ->
                StartFinding.fine(CLIENT_TOKEN, "named " + String.join(", ", usable.names()) + unnamed);
            case TokenDirectory.Unusable unusable -> StartFinding.wrong(CLIENT_TOKEN, unusable.problem());
        };
    }

    private List<StartFinding> tokens() {
        return List.of(
                config.tokenDirectory().map(this::namedTokens).orElseGet(this::unnamedToken),
                StartFinding.fine(
                        "observer token",
                        config.observerToken().isNone() ? "none; only this machine may observe" : "given, not shown"),
                StartFinding.fine("monitor token", monitorToken()));
    }

    private String monitorToken() {
        if (!config.monitorToken().isNone()) {
            return "given, not shown";
        }
        return config.observerToken().isNone()
                        && config.clientToken().isNone()
                        && config.tokenDirectory().isEmpty()
                ? "none; a monitor on this machine may write the journal"
                : "none; only the built-in monitor may write the journal";
    }
}
