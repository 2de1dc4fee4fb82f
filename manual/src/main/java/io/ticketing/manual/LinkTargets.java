package io.ticketing.manual;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** What links point to. */
final class LinkTargets {
    private static final Pattern SCHEME = Pattern.compile("[a-zA-Z][a-zA-Z0-9+.-]*:.*");

    private LinkTargets() {}

    /** Whether it points to a place in the same folder tree. */
    static boolean isRelative(String target) {
        return !SCHEME.matcher(target).matches();
    }

    /** A target with pages' sources replaced by their files in the site. */
    static String inSite(String target) {
        String path = path(target);
        if (!path.endsWith(".md")) {
            return target;
        }
        String file = Page.siteFile(Path.of(path)).toString();
        return anchor(target).map(anchor -> file + "#" + anchor).orElse(file);
    }

    /** What stands before the anchor; empty for one on the same page. */
    static String path(String target) {
        int hash = target.indexOf('#');
        return hash < 0 ? target : target.substring(0, hash);
    }

    /** What stands behind {@code #}. */
    static Optional<String> anchor(String target) {
        int hash = target.indexOf('#');
        return hash < 0 ? Optional.empty() : Optional.of(target.substring(hash + 1));
    }
}
