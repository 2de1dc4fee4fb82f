package io.ticketing.app.words;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Says in the language of the screen what the code below it says in English: why a connection was lost, or a request refused. The
 * English sentences are their own names; {@code sentences.properties} has their patterns. What has none stays as it is. Any thread.
 */
public final class Sentences {
    private static final int REMEMBERED = 256;
    private static final Pattern PLACE = Pattern.compile("\\{(\\d)}");
    private static final Strings STRINGS = Strings.of(Sentences.class.getPackageName() + ".sentences");
    /** The most telling one first: the longer its own words, the less is left to its places. */
    private static final List<Form> FORMS = STRINGS.english().entrySet().stream()
            .map(entry -> Form.of(entry.getKey(), entry.getValue()))
            .sorted(Comparator.comparingInt(Form::length).reversed())
            .toList();

    private static final Map<String, String> GERMAN = Collections.synchronizedMap(new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, String> eldest) {
            return size() > REMEMBERED;
        }
    });

    private Sentences() {}

    /** @param length of its own words */
    private record Form(String name, Pattern pattern, int length) {
        static Form of(String name, String english) {
            String[] words = PLACE.split(english, -1);
            String[] quoted = List.of(words).stream().map(Pattern::quote).toArray(String[]::new);
            return new Form(
                    name,
                    Pattern.compile(String.join("(.+?)", quoted), Pattern.DOTALL),
                    String.join("", words).length());
        }

        Optional<String> german(String english) {
            Matcher values = pattern.matcher(english);
            return values.matches()
                    ? Optional.of(PLACE.matcher(STRINGS.now(name))
                            .replaceAll(place ->
                                    Matcher.quoteReplacement(said(values.group(Integer.parseInt(place.group(1)) + 1)))))
                    : Optional.empty();
        }
    }

    /** This sentence, or these words, as they are said now. */
    public static String said(String english) {
        if (!Texts.isGerman()) {
            return english;
        }
        String known = GERMAN.get(english);
        if (known == null) {
            known = FORMS.stream()
                    .flatMap(form -> form.german(english).stream())
                    .findFirst()
                    .orElse(english);
            GERMAN.put(english, known);
        }
        return known;
    }
}
