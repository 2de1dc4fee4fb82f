package io.ticketing.app.operations.settings.names;

import java.util.Map;

/**
 * Tells a column of uses from a column of free text that happens to have the heading "use". In the latter, a lone "job"
 * or "leader" must not silence any warning.
 */
final class UseColumn {
    private int uses;
    private int others;
    private boolean hasPhrase;

    void count(Map<NameField, String> fields) {
        String text = CellText.clean(fields.getOrDefault(NameField.USE, ""));
        if (ExpectationText.use(text).isPresent()) {
            uses++;
        } else if (!text.isEmpty()
                && !fields.getOrDefault(NameField.SERVICE, "").isEmpty()) {
            others++;
            hasPhrase |= text.contains(" ");
        }
    }

    /** Returns whether most values are no uses. In a tie, single words are taken for typing mistakes. */
    boolean isFreeText() {
        return others > uses || (others == uses && hasPhrase);
    }
}
