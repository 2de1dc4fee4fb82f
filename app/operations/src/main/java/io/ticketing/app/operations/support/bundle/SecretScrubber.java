package io.ticketing.app.operations.support.bundle;

import io.ticketing.secret.SecretFile;
import io.ticketing.secret.SecretLookup;
import io.ticketing.secret.SecretName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes secrets from texts. It removes every occurrence of a secret that is in the environment or in a token file
 * that the environment names. It also removes any value that follows a name such as "token" or "password". Instances
 * are immutable.
 */
final class SecretScrubber {
    static final String REMOVED = "[removed]";

    private static final Pattern NAMED = Pattern.compile(
            "(?i)([\\w.-]*(?:token|secret|password|passwd|api[_-]?key|credential)(?![\\w.-]*(?:file|path))[\\w.-]*"
                    + "[\"']?\\s*[=:]\\s*[\"']?)([^\\s\"',;}]+)");

    /** Matches a saved server's tunnel command in JSON. Any argument could be a secret, so only the program is kept. */
    private static final Pattern TUNNEL_COMMAND =
            Pattern.compile("( via command:[^\\s\"\\\\]*+)(?=[ \\\\])(?:[^\"\\\\\\n]|\\\\.)*+");

    private final List<String> secrets;

    private SecretScrubber(List<String> secrets) {
        this.secrets = secrets;
    }

    /** Creates a scrubber for the secrets of this environment. */
    static SecretScrubber of(Map<String, String> environment) {
        Set<String> found = new HashSet<>();
        environment.forEach((name, value) -> {
            if (isSecret(name)) {
                found.add(value.strip());
            }
        });
        for (SecretName name : SecretName.values()) {
            Optional<SecretFile> file = SecretLookup.fileOf(name, Optional.empty(), environment);
            // A token file that cannot be read here cannot have leaked into a log either.
            if (SecretLookup.of(name, Map.of(), file) instanceof SecretLookup.Found inFile) {
                found.add(inFile.secret().reveal());
            }
        }
        found.removeIf(String::isBlank);
        List<String> longestFirst = new ArrayList<>(found);
        longestFirst.sort(Comparator.comparingInt(String::length).reversed());
        return new SecretScrubber(longestFirst);
    }

    /** Returns whether a variable with this name contains a secret, as opposed to the path of a file with a secret. */
    static boolean isSecret(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return !isFileOfSecret(name)
                && (lower.contains("token")
                        || lower.contains("secret")
                        || lower.contains("password")
                        || lower.contains("credential"));
    }

    private static boolean isFileOfSecret(String name) {
        return Stream.of(SecretName.values()).anyMatch(secret -> name.equals(secret.fileVariable()))
                || name.equals("TICKETING_CLIENT_TOKENS_DIR");
    }

    String scrub(String text) {
        String clean = TUNNEL_COMMAND.matcher(text).replaceAll("$1 " + REMOVED);
        for (String secret : secrets) {
            clean = clean.replace(secret, REMOVED);
        }
        return NAMED.matcher(clean).replaceAll("$1" + REMOVED);
    }
}
