package io.ticketing.app.ui.palette;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Finds commands by what is typed. */
final class PaletteSearch {
    private static final int AT_START = 0;
    private static final int AT_WORD = 1;
    private static final int WITHIN = 2;

    private PaletteSearch() {}

    private record Hit(PaletteCommand command, int distance) {}

    /** Those whose title has every typed word, the best first; where two are alike, in their own order. */
    static List<PaletteCommand> find(List<PaletteCommand> commands, String typed) {
        List<String> words = List.of(folded(typed).split("\\s+"));
        return commands.stream()
                .flatMap(command -> hit(command, words).stream())
                .sorted(Comparator.comparingInt(Hit::distance))
                .map(Hit::command)
                .toList();
    }

    /** How far its title is from the words, or empty when it lacks one. */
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
