package io.ticketing.app.operations.analysis.health;

import io.ticketing.app.operations.analysis.health.FactReading.Level;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.NodeDisk;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.observer.WarningLevels;
import io.ticketing.observer.proto.CertificateFigures;
import io.ticketing.observer.proto.CertificateUse;
import io.ticketing.observer.proto.DiskFigures;
import io.ticketing.observer.proto.HistorySettings;
import io.ticketing.observer.proto.LimitUse;
import io.ticketing.observer.proto.Limits;
import io.ticketing.observer.proto.Listener;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.KeyText;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalDouble;

/** Reads and judges the facts in one node's last report. What the node does not report is unknown, and never normal. */
final class FactReader {
    private final Texts texts = Texts.forPackageOf(FactReader.class);
    private final NodeState node;
    private final Welcome welcome;
    private final NodeFigures figures;

    FactReader(NodeState node) {
        this.node = node;
        this.welcome = node.facts().welcome();
        this.figures = node.facts().figures();
    }

    FactReading read(NodeFact fact) {
        if (!node.hasStatistics()) {
            return unknown();
        }
        Limits limits = welcome.getLimits();
        LimitUse use = figures.getLimitUse();
        return switch (fact) {
            case VERSION -> normal(KeyText.escaped(welcome.getServerVersion()));
            case UPTIME -> normal(duration(figures.getUptimeMillis()));
            case CERTIFICATE -> figures.hasCertificate() ? certificate(figures.getCertificate()) : noCertificate();
            case DISK -> figures.hasDisk() ? disk(figures.getDisk()) : noDisk();
            case MEMORY -> memory();
            case HISTORY -> history();
            case KEYS -> limit(figures.getKeys(), limits.getKeys(), "keys");
            case WAITERS -> limit(figures.getWaiters(), limits.getWaiters(), "waiters");
            case QUEUE -> limit(use.getWaitersPerKey(), limits.getWaitersPerKey(), "waiters-per-key");
            case CONNECTIONS -> limit(figures.getConnections(), limits.getConnections(), "connections");
            case PIPELINED ->
                limit(use.getPipelinedPerConnection(), limits.getPipelinedPerConnection(), "pipelined-per-connection");
        };
    }

    /**
     * The time of the report decides, so that a recording shows what was true then. Clients check the end with their own
     * clocks, so a node whose clock is late must not hide it.
     */
    private FactReading certificate(CertificateFigures certificate) {
        long nodeMillis = figures.getClock().getWallMillis();
        long nowMillis = Math.max(nodeMillis, nodeMillis - node.facts().wallOffsetMillis());
        long endMillis = certificate.getEndWallMillis();
        String end = Formats.dateTime(Instant.ofEpochMilli(endMillis));
        String renewal = switch (certificate.getUse()) {
            case CERTIFICATE_USE_SERVER -> texts.text("certificate.renew", end);
            case CERTIFICATE_USE_CHAIN -> texts.text("certificate.renew.chain", end);
            case CERTIFICATE_USE_AUTHORITY -> texts.text("certificate.renew.authority", end);
            case UNRECOGNIZED -> "";
        };
        boolean isOwn = certificate.getUse() == CertificateUse.CERTIFICATE_USE_SERVER;
        String which = isOwn ? "certificate.own" : "certificate.issuer";
        // An invalid issuer need not stop connections, because a peer may know another trust path.
        Level invalid = isOwn ? Level.ALARM : Level.WARNING;
        if (nowMillis > endMillis) {
            return new FactReading(texts.text(which + ".ended", Formats.date(endMillis)), invalid, renewal);
        }
        if (nodeMillis < certificate.getStartWallMillis()) {
            String start = Formats.dateTime(Instant.ofEpochMilli(certificate.getStartWallMillis()));
            return new FactReading(texts.text(which + ".early"), invalid, texts.text("certificate.wait", start));
        }
        return endMillis - nowMillis < WarningLevels.CERTIFICATE_NOTICE.toMillis()
                ? new FactReading(texts.text(which + ".soon", duration(endMillis - nowMillis)), Level.WARNING, renewal)
                : normal(texts.text(which + ".until", Formats.date(endMillis)));
    }

    private FactReading noCertificate() {
        boolean hasTls = welcome.getNodesList().stream()
                .flatMap(address -> address.getListenersList().stream())
                .anyMatch(Listener::getTls);
        return hasTls ? unknown() : normal(texts.text("certificate.none"));
    }

    private FactReading disk(DiskFigures reported) {
        NodeDisk disk = new NodeDisk(node);
        if (disk.fails()) {
            return new FactReading(
                    texts.text("disk.fails"),
                    Level.ALARM,
                    texts.text("disk.fails.advice", KeyText.escaped(disk.failure())));
        }
        // The server drops the fraction of a millisecond.
        String flush = disk.flushNanos() == 0 ? "< " + duration(1) : Formats.duration(disk.flushNanos());
        boolean isKnown = reported.hasFreeBytes();
        long free = reported.getFreeBytes();
        String text = isKnown ? texts.text("disk", Formats.size(free), flush) : texts.text("disk.flush", flush);
        if (disk.hangs()) {
            return new FactReading(text, Level.ALARM, texts.text("disk.slow"));
        }
        if (isKnown && free < WarningLevels.DISK_LOW_BYTES) {
            Level level = free < WarningLevels.DISK_ALMOST_FULL_BYTES ? Level.ALARM : Level.WARNING;
            return new FactReading(text, level, texts.text("disk.low"));
        }
        if (disk.isSlow()) {
            return new FactReading(text, Level.WARNING, texts.text("disk.slow"));
        }
        return isKnown ? normal(text) : new FactReading(text, Level.UNKNOWN, texts.text("disk.unknown"));
    }

    private FactReading noDisk() {
        return welcome.getKeepsLocks() ? unknown() : normal(texts.text("disk.none"));
    }

    /** The used heap is no evidence of a shortage, because it fills up with garbage before each collection. */
    private FactReading memory() {
        long retained = figures.getHeapRetainedBytes();
        long max = figures.getHeapMaxBytes();
        if (max <= 0) {
            return unknown();
        }
        if (retained == 0) {
            String atMost = texts.text("memory.most", Formats.size(figures.getHeapUsedBytes()), Formats.size(max));
            return new FactReading(atMost, Level.UNKNOWN, texts.text("memory.unknown"));
        }
        String text = texts.text("use", Formats.size(retained), Formats.size(max));
        return use(text, (double) retained / max, texts.text("memory.advice"));
    }

    private FactReading history() {
        if (!keepsHistory(node)) {
            return normal(texts.text("history.none"));
        }
        String reach = duration(figures.getHistoryMillis());
        if (!welcome.hasHistorySettings()) {
            return normal(reach);
        }
        HistorySettings settings = welcome.getHistorySettings();
        String memory = Formats.size(settings.getMemoryBytes());
        return new FactReading(
                texts.text("use", reach, duration(settings.getAgeMillis())),
                Level.NORMAL,
                settings.getDiskBytes() == 0
                        ? texts.text("history.memory", memory, settings.getEventsPerSecond())
                        : texts.text(
                                "history.disk",
                                memory,
                                settings.getEventsPerSecond(),
                                Formats.size(settings.getDiskBytes())));
    }

    /** The welcome inside a history does not offer that history, but its statistics show it. */
    static boolean keepsHistory(NodeState node) {
        Welcome welcome = node.facts().welcome();
        return welcome.getKeepsHistory()
                || welcome.hasHistorySettings()
                || node.facts().figures().getHistoryMillis() > 0;
    }

    private FactReading limit(long used, long limit, String setting) {
        return limit == 0
                ? new FactReading(Formats.count(used), Level.UNKNOWN, texts.text("limit.unknown"))
                : use(texts.text("use", used, limit), (double) used / limit, texts.text("limit.advice", setting));
    }

    private FactReading use(String text, double share, String advice) {
        OptionalDouble shown = OptionalDouble.of(Math.min(1, share));
        if (share < WarningLevels.NEAR_LIMIT) {
            return new FactReading(text, Level.NORMAL, "", shown);
        }
        return share < 1
                ? new FactReading(text, Level.WARNING, texts.text("use.near", advice), shown)
                : new FactReading(text, Level.ALARM, texts.text("use.full", advice), shown);
    }

    private static String duration(long millis) {
        return Formats.duration(Duration.ofMillis(millis));
    }

    private static FactReading normal(String text) {
        return new FactReading(text, Level.NORMAL, "");
    }

    private FactReading unknown() {
        return new FactReading(texts.text("unknown"), Level.UNKNOWN, "");
    }
}
