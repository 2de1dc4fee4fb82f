package io.ticketing.app.operations.state;

import io.ticketing.observer.proto.CertificateFigures;
import io.ticketing.observer.proto.DiskFigures;
import io.ticketing.observer.proto.HistorySettings;
import io.ticketing.observer.proto.Limits;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import java.time.Duration;

/** Adds to a node's messages all that it reports about its health, with values that are fine. */
public final class HealthyNodes {
    private HealthyNodes() {}

    public static Welcome.Builder welcome(Welcome plain) {
        Welcome.Builder welcome = plain.toBuilder()
                .setServerVersion("0.7.0")
                .setKeepsLocks(true)
                .setKeepsHistory(true)
                .setHistorySettings(HistorySettings.newBuilder()
                        .setAgeMillis(Duration.ofDays(1).toMillis())
                        .setDiskBytes(1L << 30)
                        .setMemoryBytes(64L << 20)
                        .setEventsPerSecond(12_000))
                .setLimits(Limits.newBuilder()
                        .setKeys(1_000_000)
                        .setWaiters(4_096)
                        .setWaitersPerKey(64)
                        .setConnections(1_000)
                        .setPipelinedPerConnection(1_024));
        welcome.getNodesBuilderList()
                .forEach(node -> node.getListenersBuilder(0).setTls(true));
        return welcome;
    }

    public static NodeFigures.Builder figures(NodeFigures.Builder plain) {
        return plain.setKeys(12_345)
                .setUptimeMillis(Duration.ofDays(41).plusHours(16).toMillis())
                .setHistoryMillis(Duration.ofMinutes(23 * 60 + 50).toMillis())
                .setHeapUsedBytes(1_000L << 20)
                .setHeapRetainedBytes(120L << 20)
                .setHeapMaxBytes(1L << 30)
                .setDisk(DiskFigures.newBuilder().setFlushMillis(3).setFreeBytes(73L << 30))
                .setCertificate(endingIn(Duration.ofDays(80)));
    }

    public static CertificateFigures.Builder endingIn(Duration left) {
        return CertificateFigures.newBuilder().setEndWallMillis(ClusterObservations.NOON_MILLIS + left.toMillis());
    }
}
