package io.ticketing.app.operations.connection.tunnel;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.InvalidValue;
import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the template of a {@link Tunnel.Command} into arguments, without a shell. Spaces separate arguments, and single
 * or double quotes keep an argument together. A backslash is an ordinary character, as Windows paths need.
 */
final class CommandTemplate {
    private static final int MAX_LENGTH = 1000;
    private static final Pattern PLACEHOLDER = Pattern.compile("(?<!\\$)\\{\\p{Alpha}+}");
    private static final Set<String> PLACEHOLDERS = Set.of("{host}", "{name}", "{port}", "{local}");
    private static final Pattern PIECE = Pattern.compile("'[^']*'|\"[^\"]*\"|([^ '\"]+)| +");
    /** These characters could hide a part of the command from a user who is asked to confirm it. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{C}\\p{Z}&&[^ ]]");

    private CommandTemplate() {}

    /** Throws {@link InvalidValue} if the template cannot be used. */
    static void check(String template) {
        if (template.length() > MAX_LENGTH || INVISIBLE.matcher(template).find()) {
            throw new InvalidValue(AppProblem.of("tunnel.template.line", MAX_LENGTH));
        }
        List<String> used =
                PLACEHOLDER.matcher(template).results().map(MatchResult::group).toList();
        for (String placeholder : used) {
            if (!PLACEHOLDERS.contains(placeholder)) {
                throw new InvalidValue(AppProblem.of("tunnel.template.unknown", placeholder));
            }
        }
        if (!used.contains("{local}") || !used.contains("{port}")) {
            throw new InvalidValue(AppProblem.of("tunnel.template.ports"));
        }
        String program = program(template);
        if (program.isEmpty() || PLACEHOLDER.matcher(program).find()) {
            throw new InvalidValue(AppProblem.of("tunnel.template.program"));
        }
    }

    static String program(String template) {
        return split(template).getFirst();
    }

    /** Returns the program and its arguments for one address, whose host has passed {@link SafeHost#check}. */
    static List<String> fill(String template, HostPort address, int localPort) {
        return split(template).stream()
                .map(word -> PLACEHOLDER.matcher(word).replaceAll(found -> value(found.group(), address, localPort)))
                .toList();
    }

    private static String value(String placeholder, HostPort address, int localPort) {
        String host = address.host();
        return switch (placeholder) {
            case "{host}" -> host;
            case "{name}" -> host.matches("[\\d.]+|.*:.*") ? host : host.replaceFirst("\\..*", "");
            case "{port}" -> String.valueOf(address.port());
            case "{local}" -> String.valueOf(localPort);
            default -> placeholder;
        };
    }

    private static List<String> split(String template) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        Matcher piece = PIECE.matcher(template);
        for (int at = 0; at < template.length(); at = piece.end()) {
            if (!piece.region(at, template.length()).lookingAt()) {
                throw new InvalidValue(AppProblem.of("tunnel.template.quote"));
            }
            if (piece.group().isBlank()) {
                words.add(word.toString());
                word.setLength(0);
            } else {
                boolean isQuoted = piece.group(1) == null;
                word.append(template, isQuoted ? at + 1 : at, isQuoted ? piece.end() - 1 : piece.end());
            }
        }
        words.add(word.toString());
        return words;
    }
}
