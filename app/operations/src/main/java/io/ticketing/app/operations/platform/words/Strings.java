package io.ticketing.app.operations.platform.words;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.concurrent.ConcurrentHashMap;

/**
 * One feature's strings in every language. Each string is loaded once and keeps its identity, so that a text on the
 * screen can be traced back to its key when the language changes. This class is thread-safe.
 */
public final class Strings {
    private static final Map<String, Strings> READ = new ConcurrentHashMap<>();
    private static final Map<String, Origin> ORIGINS = Collections.synchronizedMap(new IdentityHashMap<>());

    private final ResourceBundle english;
    private final ResourceBundle german;

    /** The bundle and key of a string. */
    private record Origin(Strings strings, String name) {}

    private Strings(String bundle) {
        // Ask for the root locale, because asking for English would fall back to the system's language, which may be
        // German.
        english = ResourceBundle.getBundle(bundle, Locale.ROOT);
        german = ResourceBundle.getBundle(bundle, Locale.GERMAN);
        remember(english);
        remember(german);
    }

    private void remember(ResourceBundle bundle) {
        bundle.keySet().forEach(name -> ORIGINS.put(bundle.getString(name), new Origin(this, name)));
    }

    /** Returns the strings of this resource bundle, and loads them on first use. */
    static Strings of(String bundle) {
        return READ.computeIfAbsent(bundle, Strings::new);
    }

    static boolean isGerman(Locale locale) {
        return locale.getLanguage().equals(Locale.GERMAN.getLanguage());
    }

    ResourceBundle in(Locale locale) {
        return isGerman(locale) ? german : english;
    }

    /**
     * Translates a displayed string into the current language. Returns empty if the string did not come from a bundle
     * or had values filled in.
     */
    public static Optional<String> retranslate(String shown) {
        return Optional.ofNullable(ORIGINS.get(shown))
                .map(origin -> origin.strings().in(Locale.getDefault()).getString(origin.name()));
    }
}
