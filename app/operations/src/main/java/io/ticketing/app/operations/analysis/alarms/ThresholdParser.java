package io.ticketing.app.operations.analysis.alarms;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the text form of a threshold. See {@code docs/thresholds.md}. */
public final class ThresholdParser {
    private static final Pattern NAME = Pattern.compile("[^>\\s]*");
    private static final Pattern REST = Pattern.compile("\\S+");

    private final String text;
    private int at;

    private ThresholdParser(String text) {
        this.text = text;
    }

    /** The result of parsing. */
    public sealed interface Reading {
        /** The text is a valid threshold. */
        record Valid(Threshold threshold) implements Reading {}

        /**
         * The text has a syntax error.
         *
         * @param sentence an English message with the position of the error and examples of valid thresholds
         * @param character the position of the error, starting at 1
         * @param expected what was expected at that position
         */
        record Unreadable(String sentence, int character, ExpectedInput expected) implements Reading {}
    }

    /** Returns a comma-separated list with an example of each kind of threshold. */
    public static String examples() {
        return ThresholdSyntax.examples();
    }

    /** Parses a threshold. Spaces between its parts are ignored. */
    public static Reading read(String text) {
        return new ThresholdParser(text).read();
    }

    private Reading read() {
        skipBlanks();
        int nameAt = at;
        String name = take(NAME).orElse("");
        return ThresholdSyntax.named(name).map(this::read).orElseGet(() -> noThreshold(name, nameAt + 1));
    }

    private Reading noThreshold(String name, int character) {
        String sentence = quoted() + ": \"" + name + "\" at character " + character
                + " is not the name of a threshold. Examples of valid thresholds: " + examples() + ".";
        return new Reading.Unreadable(sentence, character, ExpectedInput.NAME);
    }

    private Reading read(ThresholdSyntax form) {
        List<String> texts = new ArrayList<>();
        for (SyntaxPart part : form.parts()) {
            skipBlanks();
            int before = at;
            Optional<String> taken = take(part.pattern()).filter(part::allows);
            if (taken.isEmpty()) {
                at = before;
                return expected(part.expected());
            }
            texts.add(taken.get());
        }
        skipBlanks();
        return at < text.length() ? expected(form.expectedAtEnd(texts)) : new Reading.Valid(form.make(texts));
    }

    private Reading expected(ExpectedInput expected) {
        int place = at + 1;
        String found = take(REST).map(rest -> "\"" + rest + "\"").orElse("the end of the text");
        String sentence = quoted() + ": expected " + expected.description() + " at character " + place + ", but found "
                + found + ". Examples of valid thresholds: " + examples() + ".";
        return new Reading.Unreadable(sentence, place, expected);
    }

    private String quoted() {
        return "\"" + text + "\"";
    }

    private void skipBlanks() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
    }

    private Optional<String> take(Pattern pattern) {
        Matcher matcher = pattern.matcher(text).region(at, text.length());
        if (!matcher.lookingAt()) {
            return Optional.empty();
        }
        at = matcher.end();
        return Optional.of(matcher.group());
    }
}
