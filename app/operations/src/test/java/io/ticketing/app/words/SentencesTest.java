package io.ticketing.app.words;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.ticketing.protocol.AddressText;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Properties;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SentencesTest {
    private static final Path KIT = Path.of("src/main/java/io/ticketing/app/words");
    private static final Pattern PLACE = Pattern.compile("\\{\\d}");
    private static final Pattern JOINT = Pattern.compile("\"\\s*\\+\\s*\"");
    private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\\n]|\\\\.)*)\"");
    private static final Pattern NOT_FOR_PEOPLE =
            Pattern.compile("(?s)/\\*.*?\\*/|LOG\\.\\w+\\([^;]*;|new Illegal\\w+\\([^;]*;|//[^\n]*");
    private static final Pattern WORD = Pattern.compile("\\p{L}{2,}");

    private final Locale before = Locale.getDefault();

    @AfterEach
    void speakAsBefore() {
        Locale.setDefault(before);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Nothing listens on [::1]:5225. | Auf [::1]:5225 lauscht nichts.",
                "The reply was lost, and the request may have been carried out. The server closed the connection. |"
                        + " Die Antwort ging verloren, und die Anfrage wurde vielleicht ausgeführt. Der Server hat die"
                        + " Verbindung beendet.",
                "10.0.3.1:5325: Connection reset | 10.0.3.1:5325: Die Verbindung wurde abgebrochen.",
                "my.yaml:5: There is no actor \"eve\" in this scenario; known are ada."
                        + " | my.yaml:5: Einen Akteur „eve“ gibt es in diesem Szenario nicht; bekannt sind ada.",
                "/e/a.rec cannot be read: java.io.IOException: Input/output error"
                        + " | /e/a.rec lässt sich nicht lesen: java.io.IOException: Input/output error",
                "Something that nobody knows. | Something that nobody knows."
            })
    void whatComesFromBelowTheScreenIsSaidInItsLanguage(String english, String german) {
        Locale.setDefault(Locale.GERMANY);
        assertThat(Sentences.said(english)).isEqualTo(german);
        Locale.setDefault(Locale.ENGLISH);
        assertThat(Sentences.said(english)).isEqualTo(english);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a,,b",
                "70000",
                "a:x",
                "a:",
                "0",
                "OFF",
                "192.0.2",
                "::1:6800",
                "a@b",
                "a/b",
                "https://a",
                "[::1",
                "[::1]1",
                "a b",
                "*"
            })
    void whySomethingIsNoAddressIsSaidInGerman(String typed) {
        Locale.setDefault(Locale.GERMANY);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> AddressText.clients(typed))
                .extracting(bad -> String.valueOf(bad.getMessage()))
                .satisfies(english -> assertThat(Sentences.said(english)).isNotEqualTo(english));
    }

    @Test
    void germanHasEachWithTheSamePlaces() throws IOException {
        Properties english = read("sentences.properties");
        Properties german = read("sentences_de.properties");
        assertThat(german.stringPropertyNames()).isEqualTo(english.stringPropertyNames());
        english.forEach((name, text) -> assertThat(places(german.getProperty((String) name)))
                .as((String) name)
                .isEqualTo(places((String) text)));
    }

    private static TreeSet<String> places(String text) {
        return PLACE.matcher(text).results().map(place -> place.group()).collect(Collectors.toCollection(TreeSet::new));
    }

    /** What these say of a failure is read by operators. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "protocol-client/src/main/java/io/ticketing/client",
                "protocol-client/src/main/java/io/ticketing/observer",
                "protocol-client/src/main/java/io/ticketing/tls",
                "app/operations/src/main/java/io/ticketing/app/archive",
                "app/lab/src/main/java/io/ticketing/app/localcluster",
                "app/operations/src/main/java/io/ticketing/app/settings",
                "app/console/src/main/java/io/ticketing/app/console/FirstServer.java",
                "app/lab/src/main/java/io/ticketing/app/drill/DrillDesk.java",
                "app/operations/src/main/java/io/ticketing/app/recording/NoRecording.java"
            })
    void noSentenceOfAFailureIsWithoutAnother(String source) throws IOException {
        String known = String.join(
                "\n",
                read("sentences.properties").values().stream()
                        .map(text -> PLACE.matcher((String) text).replaceAll("\n"))
                        .toList());
        TreeSet<String> unknown = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("../..", source))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                literals(Files.readString(file))
                        .filter(text -> isSentence(text) && !known.contains(text))
                        .forEach(unknown::add);
            }
        }
        assertThat(unknown)
                .as("said to operators, and not in sentences.properties")
                .isEmpty();
    }

    private static boolean isSentence(String text) {
        return text.contains(" ") && WORD.matcher(text).results().count() >= 4;
    }

    private static Stream<String> literals(String code) {
        String joined =
                JOINT.matcher(NOT_FOR_PEOPLE.matcher(code).replaceAll("")).replaceAll("");
        return LITERAL.matcher(joined).results().map(literal -> literal.group(1).replace("\\\"", "\""));
    }

    private static Properties read(String name) throws IOException {
        Properties strings = new Properties();
        try (Reader reader = Files.newBufferedReader(KIT.resolve(name))) {
            strings.load(reader);
        }
        return strings;
    }
}
