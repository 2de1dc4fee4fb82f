package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.ShellWords;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.KeyText;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Builds the {@code force-release} commands that the diagnosis suggests for a problem. Each command includes the
 * fencing token and asks for confirmation.
 */
final class ReleaseHint {
    private static final int MAX_COMMANDS = 5;

    private ReleaseHint() {}

    /**
     * Returns command lines for a POSIX shell, or none if the diagnosis suggests no release for this problem.
     *
     * @param serverArguments the options that select the server and configure the connection
     */
    static List<String> commands(Finding finding, List<String> serverArguments) {
        if (!(finding.nextStep() instanceof NextStep.Release release)) {
            return List.of();
        }
        boolean isByClient = release.isWholeClient();
        List<String> lines = new ArrayList<>(linesFor(release.keys(), isByClient, "", serverArguments));
        if (!release.probable().isEmpty()) {
            lines.add("# These locks only probably belong to the same process. Check before you release them:");
            lines.addAll(linesFor(release.probable(), isByClient, "# ", serverArguments));
        }
        return lines;
    }

    private static List<String> linesFor(
            List<ReportedKey> keys, boolean isByClient, String start, List<String> serverArguments) {
        List<ReportedKey> left = new ArrayList<>(keys);
        left.removeIf(key -> key.holder() == null);
        List<String> lines = new ArrayList<>();
        while (!left.isEmpty() && lines.size() < MAX_COMMANDS) {
            ReportedKey first = left.removeFirst();
            ClientId client = ClientId.of(holderOf(first));
            boolean coversMore = isByClient && left.removeIf(key -> client.isSurely(ClientId.of(holderOf(key))));
            lines.add(start + command(first, coversMore ? List.of("--same-client") : List.of(), serverArguments));
        }
        if (!left.isEmpty()) {
            lines.add("# and " + left.size() + " more; force-release --help shows how to release many");
        }
        return lines;
    }

    private static ObservedHolder holderOf(ReportedKey key) {
        return Objects.requireNonNull(key.holder());
    }

    private static String command(ReportedKey key, List<String> options, List<String> serverArguments) {
        String shown = KeyText.escaped(key.key());
        List<String> words = new ArrayList<>(options);
        words.addAll(List.of("--token", Long.toUnsignedString(holderOf(key).fencingToken())));
        if (!shown.equals(key.key().text())) {
            words.add("--escaped");
        }
        words.addAll(serverArguments);
        if (shown.startsWith("-")) {
            words.addAll(List.of("--", shown));
        } else {
            words.addFirst(shown);
        }
        return words.stream().map(ShellWords::quoted).collect(Collectors.joining(" ", "ticketing force-release ", ""));
    }
}
