package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.TunnelIdentity;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.clients.HolderState;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.KeyText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Words the question and the notes of the force-release dialog. A note that does not apply is an empty string. */
final class ReleaseListFormatter {
    private final Texts texts = Texts.forPackageOf(ReleaseListFormatter.class);
    private final HoldFormatter holds = new HoldFormatter();
    private final ReleaseContext context;

    ReleaseListFormatter(ReleaseContext context) {
        this.context = context;
    }

    /** Returns the server's name and address. A server without a saved name is named after its addresses already. */
    static String nameOf(Target server) {
        String name = server.name();
        List<String> words = List.of(name.split("[, ]", -1));
        if (server.clients().stream().map(HostPort::toString).noneMatch(words::contains)) {
            return name + " (" + TunnelIdentity.qualify(server.client().toString(), server.tunnel()) + ")";
        }
        return name.contains(TunnelIdentity.VIA) ? name : TunnelIdentity.qualify(name, server.tunnel());
    }

    String question(ReleaseList list) {
        if (list.isSingle()) {
            return texts.text("question", nameOf(context.server()));
        }
        int locks = list.rows().size();
        String asked = texts.text("list.question", locks, nameOf(context.server()));
        return list.keys() == locks ? asked : String.join(" ", asked, texts.text("list.sets", list.keys()));
    }

    String standing(ReleaseList list, Standing standing) {
        return switch (standing) {
            case HELD -> "";
            case ENDED -> ended(list);
            case STALE -> texts.text("stale", list.rows().size());
            case BLIND -> texts.text("blind");
            case UNGRANTED -> texts.text("ungranted");
        };
    }

    private String ended(ReleaseList list) {
        return list.first()
                .now()
                .filter(_ -> list.isSingle())
                .map(ReportedKey::holder)
                .map(next -> texts.text(
                        "changed",
                        holds.client(next.address(), context.lookup()),
                        Formats.unsigned(next.fencingToken())))
                .orElseGet(() -> texts.text("gone", list.rows().size()));
    }

    /** Warns that holders are not notified, if a lock of another client is held or may be held. */
    String warning(ReleaseList list, Standing standing) {
        if (list.counts().isEmpty() && standing != Standing.BLIND) {
            return "";
        }
        return texts.text(list.stakes().own().isEmpty() ? "warning" : "warning.others");
    }

    /** Says how many requests wait, and when one of the holders last did anything. */
    String activity(Stakes stakes) {
        long nowNanos = context.keys().nowNanos();
        String waiters = texts.text("list.waiters", stakes.waiters());
        return stakes.lastActive()
                .map(facts -> String.join(" ", waiters, texts.text("list.active", holds.lastRequest(facts, nowNanos))))
                .orElse(waiters);
    }

    String handWarning(ReleaseList list) {
        long locks = list.stakes().byHand();
        if (locks == 0) {
            return "";
        }
        return list.isSingle() ? texts.text("hand") : texts.text("hand.several", locks);
    }

    String useWarnings(ReleaseList list) {
        return list.stakes().warnings().entrySet().stream()
                .map(each -> list.isSingle()
                        ? texts.text("use." + each.getKey())
                        : texts.text("uses." + each.getKey(), each.getValue()))
                .collect(Collectors.joining("\n"));
    }

    /** Describes whether the holders appear to be alive or gone, with one line for each such state that occurs. */
    String holders(ReleaseList list) {
        long locks = list.rows().size();
        List<String> lines = new ArrayList<>();
        if (list.clients() > 1) {
            lines.add(list.onlyHost()
                    .map(host -> texts.text("list.host", list.clients(), KeyText.escaped(host)))
                    .orElseGet(() -> texts.text("list.clients", list.clients())));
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
