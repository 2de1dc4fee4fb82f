package io.ticketing.app.console.shell.palette;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Searches commands by the typed text. */
final class PaletteSearch {
    private static final int AT_START = 0;
    private static final int AT_WORD = 1;
    private static final int WITHIN = 2;

    private PaletteSearch() {}

    private record Hit(PaletteCommand command, int distance) {}

    /**
     * Returns the commands whose title contains every typed word, best match first. Equal matches keep their original
     * order.
     */
    static List<PaletteCommand> find(List<PaletteCommand> commands, String typed) {
        List<String> words = List.of(folded(typed).split("\\s+"));
        return commands.stream()
                .flatMap(command -> hit(command, words).stream())
                .sorted(Comparator.comparingInt(Hit::distance))
                .map(Hit::command)
                .toList();
    }

    /** Scores a title against the words, where a lower score is better. Returns empty if a word is missing. */
    private static Optional<Hit> hit(PaletteCommand command, List<String> words) {
        String text = folded(command.title());
        int sum = 0;
        for (String word : words) {
            int at = text.indexOf(word);
            if (at < 0) {
                return Optional.empty();
            }
            sum += at == 0 ? AT_START : text.contains(" " + word) ? AT_WORD : WITHIN;
        }
        return Optional.of(new Hit(command, sum));
    }

    private static String folded(String text) {
        return text.strip().toLowerCase(Locale.ROOT);
    }
}
