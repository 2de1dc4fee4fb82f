package io.ticketing.app.words;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.concurrent.ConcurrentHashMap;

/**
 * One feature's strings in every language, read once, so that each is the same object for ever: what stands on the screen
 * can be found again by it. Any thread.
 */
public final class Strings {
    private static final Map<String, Strings> READ = new ConcurrentHashMap<>();
    private static final Map<String, Origin> ORIGINS = Collections.synchronizedMap(new IdentityHashMap<>());

    private final ResourceBundle english;
    private final ResourceBundle german;

    /** Where a string comes from. */
    private record Origin(Strings strings, String name) {}

    private Strings(String bundle) {
        // The root rather than English: English would fall back to the system's language, which may be German.
        english = ResourceBundle.getBundle(bundle, Locale.ROOT);
        german = ResourceBundle.getBundle(bundle, Locale.GERMAN);
        remember(english);
        remember(german);
    }

    private void remember(ResourceBundle bundle) {
        bundle.keySet().forEach(name -> ORIGINS.put(bundle.getString(name), new Origin(this, name)));
    }

    /** Those of the bundle of this name. */
    static Strings of(String bundle) {
        return READ.computeIfAbsent(bundle, Strings::new);
    }

    static boolean isGerman(Locale locale) {
        return locale.getLanguage().equals(Locale.GERMAN.getLanguage());
    }

    ResourceBundle in(Locale locale) {
        return isGerman(locale) ? german : english;
    }

    /** The same string in the language of the moment; empty for text that is not one of ours, or has values in it. */
    public static Optional<String> again(String shown) {
        return Optional.ofNullable(ORIGINS.get(shown))
                .map(origin -> origin.strings().in(Locale.getDefault()).getString(origin.name()));
    }
}
