package io.ticketing.app.cli.inspect;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import io.ticketing.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Builds the {@code force-release} commands that the diagnosis suggests for a problem. Each command includes the
 * fencing token and asks for confirmation.
 */
final class ReleaseHint {
    /** The tokens of more locks would fill the screen, so a command names their client if it can. */
    private static final int MANY_LOCKS = 100;

    /** Linux limits one argument to 128 KiB. */
    private static final int TOKENS_PER_COMMAND = 5_000;

    /** cmd.exe limits a line to 8,191 characters. */
    private static final int TOKENS_PER_WINDOWS_COMMAND = 300;

    private final Shell shell;
    private final List<String> serverArguments;

    /**
     * Creates the hints for one server.
     *
     * @param serverArguments the options that select the server and configure the connection
     */
    ReleaseHint(Shell shell, List<String> serverArguments) {
        this.shell = shell;
        this.serverArguments = serverArguments;
    }

    /** Returns command lines, or none if the diagnosis suggests no release for this problem. */
    List<String> commands(Finding finding) {
        if (!(finding.nextStep() instanceof NextStep.Release release)) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(linesFor(release.keys(), release.isWholeClient()));
        if (!release.probable().isEmpty()) {
            lines.add("# These locks may belong to another process. Check before you release them:");
            linesFor(release.probable(), false).forEach(line -> lines.add("# " + line));
        }
        return List.copyOf(lines);
    }

    private List<String> linesFor(List<ReportedKey> keys, boolean isWholeClient) {
        if (keys.isEmpty()) {
            return List.of();
        }
        ReportedKey first = keys.getFirst();
        ClientId client = ClientId.of(holderOf(first));
        List<ClientId> all =
                keys.stream().map(key -> ClientId.of(holderOf(key))).toList();
        if (isWholeClient && keys.size() > 1 && all.stream().allMatch(client::isSurely)) {
            return List.of(command(first, List.of("--same-client")));
        }
        if (isWholeClient && keys.size() > MANY_LOCKS && all.stream().allMatch(client::isProbably)) {
            return List.of(command(first, List.of("--same-client", "--probable", "--gone")));
        }
        List<String> tokens = all.stream()
                .map(holder -> Long.toUnsignedString(holder.fencingToken()))
                .distinct()
                .toList();
        if (tokens.size() == 1) {
            return List.of(command(first, List.of()));
        }
        return tokens.stream()
                .gather(Gatherers.windowFixed(shell == Shell.POSIX ? TOKENS_PER_COMMAND : TOKENS_PER_WINDOWS_COMMAND))
                .map(some -> commandOf(
                        Stream.concat(Stream.of("--fencing-tokens", String.join(",", some)), serverArguments.stream())))
                .toList();
    }

    private static ObservedHolder holderOf(ReportedKey key) {
        return Objects.requireNonNull(key.holder());
    }

    private String command(ReportedKey key, List<String> options) {
        String shown = escaped(key.key());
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
        return commandOf(words.stream());
    }

    /**
     * Returns the key in the form that {@code --escaped} reads. For Windows, it also escapes what the shells would
     * change, and what the console's code page may lack.
     */
    private String escaped(Key key) {
        if (shell == Shell.POSIX) {
            return KeyText.escaped(key);
        }
        String text = key.text()
                .codePoints()
                .mapToObj(each -> each <= '~' && each != '\\' && shell.canWrite(Character.toString(each))
                        ? Character.toString(each)
                        : "\\u{%X}".formatted(each))
                .collect(Collectors.joining());
        // PowerShell splits some words that begin with a hyphen.
        return text.startsWith("-") ? "\\u{2D}" + text.substring(1) : text;
    }

    private String commandOf(Stream<String> words) {
        return shell.line(
                Stream.concat(Stream.of("ticketing", "force-release"), words).toList());
    }
}
