package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.clients.HolderState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the messages above the table in the dialog for a list of locks. */
final class ReleaseListFormatter {
    private final Texts texts = Texts.forPackageOf(ReleaseListFormatter.class);

    String question(ReleaseList list, Target server) {
        int locks = list.rows().size();
        String asked = texts.text("list.question", locks, ReleaseConfirmation.nameOf(server));
        return list.keys() == locks ? asked : String.join(" ", asked, texts.text("list.sets", list.keys()));
    }

    /** Says how many requests wait, and when one of the holders last did anything. */
    String activity(Stakes stakes, long nowNanos) {
        String waiters = texts.text("list.waiters", stakes.waiters());
        return stakes.lastActive()
                .map(facts -> String.join(
                        " ", waiters, texts.text("list.active", new HoldFormatter().lastRequest(facts, nowNanos))))
                .orElse(waiters);
    }

    String useWarnings(Stakes stakes) {
        return stakes.warnings().entrySet().stream()
                .map(each -> texts.text("uses." + each.getKey(), each.getValue()))
                .collect(Collectors.joining("\n"));
    }

    /** Describes whether the holders appear to be alive or gone, with one line for each such state that occurs. */
    String holders(ReleaseList list) {
        long locks = list.rows().size();
        List<String> lines = new ArrayList<>();
        if (list.clients() > 1) {
            lines.add(texts.text("list.clients", list.clients()));
        }
        for (HolderState state : HolderState.values()) {
            long count = list.counts().getOrDefault(state, 0L);
            boolean isOneHolder = locks == 1 || list.clients() == 1;
            if (count == locks && isOneHolder) {
                lines.add(texts.text("holder." + state));
            } else if (count > 0) {
                lines.add(texts.text("holders." + state, count));
            }
        }
        if (!list.counts().isEmpty() && list.clients() == 0) {
            lines.add(texts.text("list.anonymous"));
        }
        if (list.held() < locks) {
            lines.add(texts.text("list.changed", locks - list.held()));
        }
        return String.join("\n", lines);
    }
}
