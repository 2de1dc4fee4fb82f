package io.ticketing.app.settings;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What alarms start at. Thresholds stand as they are written; one that this program cannot read is kept as it is. Immutable.
 *
 * @param everywhere for servers that have none of their own
 * @param own of single servers, the one changed last first
 * @param quiet whether nobody wants to be told of them
 */
public record AlarmSettings(List<String> everywhere, List<Own> own, boolean quiet) {
    /**
     * Before anything was chosen: what hurts wherever locks are held for seconds. A T does no harm by itself, since many ask
     * without waiting, so there is none for them.
     */
    public static final AlarmSettings FIRST = new AlarmSettings(
            List.of("waiters>50", "wait>30s", "busy-rate>1%", "expiries>10/min", "leader-changes>1/10min", "node-down"),
            List.of(),
            false);

    private static final int MAX_SERVERS = 50;

    /**
     * The thresholds of one server.
     *
     * @param client its client addresses, as its profile has them
     * @param inUse whether they count; otherwise those for every server do, and these are kept
     */
    public record Own(String client, List<String> thresholds, boolean inUse) {
        /** What a hand-edited file leaves out is none. */
        @SuppressWarnings("ConstantValue")
        public Own {
            client = client == null ? "" : client;
            thresholds = texts(thresholds);
        }
    }

    /** What a hand-edited file leaves out is as at the first start. */
    @SuppressWarnings("ConstantValue")
    public AlarmSettings {
        everywhere = everywhere == null ? FIRST.everywhere() : texts(everywhere);
        own = own == null ? List.of() : own.stream().filter(Objects::nonNull).toList();
    }

    @SuppressWarnings("ConstantValue")
    private static List<String> texts(List<String> written) {
        return written == null
                ? List.of()
                : written.stream().filter(Objects::nonNull).distinct().toList();
    }

    /** The thresholds of this server alone, whether they count or not. */
    public Optional<Own> of(String client) {
        return own.stream().filter(each -> each.client().equals(client)).findFirst();
    }

    /** With others for every server. */
    public AlarmSettings withEverywhere(List<String> thresholds) {
        return new AlarmSettings(thresholds, own, quiet);
    }

    /** With these for one server. */
    public AlarmSettings with(Own one) {
        Stream<Own> others = own.stream().filter(each -> !each.client().equals(one.client()));
        return new AlarmSettings(
                everywhere,
                Stream.concat(Stream.of(one), others).limit(MAX_SERVERS).toList(),
                quiet);
    }

    /** With or without a word of them. */
    public AlarmSettings withQuiet(boolean next) {
        return new AlarmSettings(everywhere, own, next);
    }
}
