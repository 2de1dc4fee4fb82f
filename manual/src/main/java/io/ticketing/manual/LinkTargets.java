package io.ticketing.manual;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses and converts link targets. */
final class LinkTargets {
    private static final Pattern SCHEME = Pattern.compile("[a-zA-Z][a-zA-Z0-9+.-]*:.*");

    private LinkTargets() {}

    /** Returns whether the target is a path or an anchor, and not a URL with a scheme. */
    static boolean isRelative(String target) {
        return !SCHEME.matcher(target).matches();
    }

    /** Converts a link to a Markdown page into a link to its HTML file, and leaves other targets unchanged. */
    static String inSite(String target) {
        String path = path(target);
        if (!path.endsWith(".md")) {
            return target;
        }
        String file = Page.siteFile(Path.of(path)).toString();
        return anchor(target).map(anchor -> file + "#" + anchor).orElse(file);
    }

    /** Returns the part before {@code #}, which is empty for a link within the same page. */
    static String path(String target) {
        int hash = target.indexOf('#');
        return hash < 0 ? target : target.substring(0, hash);
    }

    /** Returns the part after {@code #}. */
    static Optional<String> anchor(String target) {
        int hash = target.indexOf('#');
        return hash < 0 ? Optional.empty() : Optional.of(target.substring(hash + 1));
    }
}
