package io.ticketing.server.auth;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.ticketing.protocol.ClientToken;
import io.ticketing.secret.FinalLineBreak;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the files of a {@link TokenDirectory} that are valid, but probably do not mean what the operator intended. */
final class TokenWarnings {
    private static final Pattern DOCUMENT_NAME = Pattern.compile(
            "(?i)readme(\\..*)?|.*\\.(md|rst|html|json|ya?ml|toml|xml|ini|conf|env|sh|log|pem|crt|pub)");

    /** Matches a part of a file's name that marks a version of a token, or the file's type, and not another client. */
    private static final Pattern VERSION_PART =
            Pattern.compile("(?i)\\.(next|new|current|old|prev|previous|bak|txt|token|v?\\d[^.]*)(?=\\.|$)");

    /** The numbers of an address look like versions, but tell clients apart. */
    private static final Pattern IP_ADDRESS = Pattern.compile("^[^.]*\\d(\\.\\d{1,3}){3}");

    private TokenWarnings() {}

    /** Returns messages for the user, which never quote a file's content. */
    static List<String> of(TokenDirectory directory, SortedMap<String, Credential> byFile) {
        List<String> warnings = new ArrayList<>();
        byFile.forEach((file, credential) -> doubtAbout(directory, file, credential.token())
                .ifPresent(doubt -> warnings.add(directory.path().resolve(file) + " does not look like a client token,"
                        + " because " + doubt + ". Anybody who knows its content can take and release locks; move the"
                        + " file out of the directory unless it is a client token.")));
        filesByName(byFile).forEach((name, files) -> {
            if (areOfSeveralClients(files)) {
                warnings.add("The files " + String.join(", ", files) + " in " + directory.path() + " share the name "
                        + name + ", because a name ends at the first dot. If they belong to different clients, write"
                        + " - or _ instead of the dot.");
            }
        });
        return warnings;
    }

    private static Optional<String> doubtAbout(TokenDirectory directory, String file, ClientToken token) {
        if (FinalLineBreak.isSameToken(token.bytes(), directory.observerToken().bytes())) {
            return Optional.of("it differs from the observer token only by a line break");
        }
        if (DOCUMENT_NAME.matcher(file).matches()) {
            return Optional.of("it is named like another kind of file");
        }
        return new String(token.bytes(), StandardCharsets.UTF_8).contains(" ")
                ? Optional.of("it contains several words")
                : Optional.empty();
    }

    private static Map<String, List<String>> filesByName(SortedMap<String, Credential> byFile) {
        return byFile.entrySet().stream()
                .collect(
                        groupingBy(file -> file.getValue().name(), TreeMap::new, mapping(Map.Entry::getKey, toList())));
    }

    private static boolean areOfSeveralClients(List<String> files) {
        return files.stream().map(TokenWarnings::clientOf).distinct().count() > 1;
    }

    private static String clientOf(String file) {
        Matcher address = IP_ADDRESS.matcher(file);
        return address.find() ? address.group() : VERSION_PART.matcher(file).replaceAll("");
    }
}
