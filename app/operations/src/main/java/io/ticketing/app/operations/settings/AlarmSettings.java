package io.ticketing.app.operations.settings;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The thresholds that raise alarms. They are stored as text, and one that this version cannot parse is kept unchanged.
 * Instances are immutable.
 *
 * @param everywhere the thresholds for servers that have none of their own
 * @param own the thresholds of individual servers, most recently changed first
 * @param quiet whether notifications about alarms are turned off
 */
public record AlarmSettings(List<String> everywhere, List<ServerThresholds> own, boolean quiet) {
    /**
     * The default thresholds, which suit any application that holds locks for seconds. There is none for timed-out
     * acquires, because many clients ask without waiting and expect such timeouts.
     */
    public static final AlarmSettings DEFAULT = new AlarmSettings(
            List.of("waiters>50", "wait>30s", "busy-rate>1%", "expiries>10/min", "leader-changes>1/10min", "node-down"),
            List.of(),
            false);

    private static final int MAX_SERVERS = 50;

    /**
     * The thresholds of one server.
     *
     * @param client the server's {@linkplain Profile#id identity}
     * @param inUse whether these thresholds apply; if not, they are kept but the global ones apply
     */
    public record ServerThresholds(String client, List<String> thresholds, boolean inUse) {
        /** Treats the values that are missing in a hand-edited file as empty. */
        @SuppressWarnings("ConstantValue")
        public ServerThresholds {
            client = client == null ? "" : client;
            thresholds = texts(thresholds);
        }
    }

    /** Applies defaults for the values that are missing in a hand-edited file. */
    @SuppressWarnings("ConstantValue")
    public AlarmSettings {
        everywhere = everywhere == null ? DEFAULT.everywhere() : texts(everywhere);
        own = own == null ? List.of() : own.stream().filter(Objects::nonNull).toList();
    }

    @SuppressWarnings("ConstantValue")
    private static List<String> texts(List<String> written) {
        return written == null
                ? List.of()
                : written.stream().filter(Objects::nonNull).distinct().toList();
    }

    /** Returns this server's own thresholds, whether or not they are in use. */
    public Optional<ServerThresholds> of(String client) {
        return own.stream().filter(each -> each.client().equals(client)).findFirst();
    }

    /** Returns a copy with other global thresholds. */
    public AlarmSettings withEverywhere(List<String> thresholds) {
        return new AlarmSettings(thresholds, own, quiet);
    }

    /** Returns a copy with these thresholds for one server. */
    public AlarmSettings with(ServerThresholds one) {
        Stream<ServerThresholds> others =
                own.stream().filter(each -> !each.client().equals(one.client()));
        return new AlarmSettings(
                everywhere,
                Stream.concat(Stream.of(one), others).limit(MAX_SERVERS).toList(),
                quiet);
    }

    /** Returns a copy with notifications turned off or on. */
    public AlarmSettings withQuiet(boolean next) {
        return new AlarmSettings(everywhere, own, next);
    }
}
