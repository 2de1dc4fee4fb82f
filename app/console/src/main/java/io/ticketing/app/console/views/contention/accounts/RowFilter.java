package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.columns.SearchTexts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.clients.WholeAddress;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.Locale;
import java.util.stream.Stream;

/** Finds the patterns and hosts that a user asks for in the Contention view. */
record RowFilter(String typed, NameLookup lookup) {
    RowFilter {
        typed = typed.strip();
    }

    boolean finds(PatternSummary row) {
        return row.pattern().matches(typed) || findsAny(SearchTexts.ofPattern(row, lookup));
    }

    boolean finds(KeyPattern pattern) {
        return pattern.matches(typed) || findsAny(SearchTexts.ofPattern(pattern, lookup));
    }

    boolean findsHost(String host) {
        return WholeAddress.of(typed)
                .map(whole -> whole.isHost(host))
                .orElseGet(() -> findsAny(SearchTexts.ofHost(host, lookup)));
    }

    private boolean findsAny(Stream<String> texts) {
        String wanted = typed.toLowerCase(Locale.ROOT);
        return texts.anyMatch(text -> KeyPattern.finds(wanted, text.toLowerCase(Locale.ROOT)));
    }
}
