package io.ticketing.app.cli.base;

import java.util.Locale;

/** Keeps the output of commands in English in every locale, including messages that the console translates. */
public final class EnglishLocale {
    private EnglishLocale() {}

    /** Sets the default locale to English, unless its language is English already. */
    public static void makeDefault() {
        if (!Locale.getDefault().getLanguage().equals(Locale.ENGLISH.getLanguage())) {
            Locale.setDefault(Locale.ENGLISH);
        }
    }
}
