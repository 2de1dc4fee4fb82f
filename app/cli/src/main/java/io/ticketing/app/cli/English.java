package io.ticketing.app.cli;

import java.util.Locale;

/** Keeps the output of commands in English in every locale, including messages that the console translates. */
final class English {
    private English() {}

    /** Sets the default locale to English, unless its language is English already. */
    static void speak() {
        if (!Locale.getDefault().getLanguage().equals(Locale.ENGLISH.getLanguage())) {
            Locale.setDefault(Locale.ENGLISH);
        }
    }
}
