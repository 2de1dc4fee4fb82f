package io.ticketing.app.cli;

import java.util.Locale;

/** Commands speak English on every machine, also where they print sentences that the console translates. */
final class English {
    private English() {}

    /** Makes English the language of this process, unless it is already. */
    static void speak() {
        if (!Locale.getDefault().getLanguage().equals(Locale.ENGLISH.getLanguage())) {
            Locale.setDefault(Locale.ENGLISH);
        }
    }
}
