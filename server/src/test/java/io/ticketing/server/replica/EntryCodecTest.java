package io.ticketing.server.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.lock.Grantee;
import io.ticketing.server.replica.Decision.Cause;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class EntryCodecTest {
    private static final LogEntry WITH_GRANTEE = new LogEntry.Decisions(
            3,
            4,
            List.of(
                    new Decision.Granted(KeySet.of(Key.of("a")), 5, 6, 7, new Grantee("h:1", "n", WireVersion.V0_4)),
                    new Decision.Granted(KeySet.of(Key.of("b")), 6, 6, 7, null)));

    private static final KeySet SIXTEEN = KeySet.sorted(IntStream.range(0, 16)
            .mapToObj(i -> Key.of((i + "é").repeat(50).substring(0, 80 - i)))
            .toList());

    static List<LogEntry> entries() {
        return List.of(
                new LogEntry.Takeover(0),
                new LogEntry.Takeover(4),
                new LogEntry.Decisions(1, 1, List.of()),
                new LogEntry.Upgrade(),
                WITH_GRANTEE,
                new LogEntry.Decisions(
                        Long.MAX_VALUE,
                        7,
                        List.of(
                                new Decision.Granted(KeySet.of(Key.of("a")), -1, Long.MIN_VALUE, 1, null),
                                new Decision.Granted(SIXTEEN, 1, 0, Long.MAX_VALUE, null),
                                new Decision.Ended(KeySet.of(Key.of("\t")), -1, Cause.RELEASED),
                                new Decision.Ended(SIXTEEN, 1, Cause.EXPIRED),
                                new Decision.Ended(KeySet.of(Key.of("z")), 2, Cause.RETURNED))));
    }

    @ParameterizedTest
    @MethodSource("entries")
    void anEntryRoundTrips(LogEntry entry) throws IOException {
        assertThat(EntryCodec.decode(EntryCodec.encode(entry), new SharedGrantees()))
                .isEqualTo(entry);
    }

    @Test
    void theGrantsOfOneClientShareItAcrossEntries() throws IOException {
        SharedGrantees grantees = new SharedGrantees();
        Grantee billing = new Grantee("10.0.0.1:4000", "billing", WireVersion.V0_4);
        Grantee neighbour = new Grantee("10.0.0.1:4001", "billing", WireVersion.V0_4);

        Grantee first = throughAnEntry(billing, grantees);

        assertThat(throughAnEntry(neighbour, grantees)).isEqualTo(neighbour);
        assertThat(throughAnEntry(billing, grantees)).isEqualTo(billing).isSameAs(first);
    }

    private static Grantee throughAnEntry(Grantee grantee, SharedGrantees grantees) throws IOException {
        byte[] bytes = EntryCodec.encode(
                new LogEntry.Decisions(1, 1, List.of(new Decision.Granted(SIXTEEN, 1, 1, 1, grantee))));
        var entry = (LogEntry.Decisions) EntryCodec.decode(bytes, grantees);
        Arrays.fill(bytes, (byte) 0);
        return ((Decision.Granted) entry.decisions().getFirst()).grantee();
    }

    @ParameterizedTest
    @MethodSource("entries")
    void aTruncatedEntryIsRejected(LogEntry entry) {
        byte[] whole = EntryCodec.encode(entry);
        for (int length = 0; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> EntryCodec.decode(cut, new SharedGrantees()))
                    .isInstanceOf(IOException.class);
        }
    }

    @ParameterizedTest
    @MethodSource("entries")
    void anEntryWithTrailingBytesIsRejected(LogEntry entry) {
        byte[] whole = EntryCodec.encode(entry);

        assertThatThrownBy(() -> EntryCodec.decode(Arrays.copyOf(whole, whole.length + 1), new SharedGrantees()))
                .isInstanceOf(IOException.class);
    }

    /** A corrupt byte may yield another entry or a decoding error, but no other failure. */
    @ParameterizedTest
    @MethodSource("entries")
    @Tag("slow")
    void aDamagedByteIsAnIoFailureAtWorst(LogEntry entry) {
        byte[] whole = EntryCodec.encode(entry);
        for (int at = 0; at < whole.length; at++) {
            for (int bit = 0; bit < 8; bit++) {
                byte[] damaged = whole.clone();
                damaged[at] ^= (byte) (1 << bit);
                assertThat(isEntryOrIoFailure(damaged)).isTrue();
            }
        }
    }

    private static boolean isEntryOrIoFailure(byte[] bytes) {
        try {
            return EntryCodec.decode(bytes, new SharedGrantees()) != null;
        } catch (IOException none) {
            return true;
        }
    }

    @Test
    void anEntryOfALaterReleaseIsReportedAsANewerFormat() {
        byte[] later = EntryCodec.encode(new LogEntry.Takeover(1));
        later[0] = 4;

        assertThatThrownBy(() -> EntryCodec.decode(later, new SharedGrantees()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("format 4")
                .hasMessageContaining("reads only formats up to 3");
    }

    /** Every earlier release wrote these bytes, so they must stay readable. */
    @Test
    void theFormatStays() {
        assertThat(HexFormat.of().formatHex(EntryCodec.encode(new LogEntry.Takeover(2))))
                .isEqualTo("010102");
        assertThat(HexFormat.of()
                        .formatHex(EntryCodec.encode(new LogEntry.Decisions(
                                3,
                                4,
                                List.of(
                                        new Decision.Granted(KeySet.of(Key.of("a")), 5, 6, 7, null),
                                        new Decision.Ended(KeySet.of(Key.of("b")), 8, Cause.EXPIRED))))))
                .isEqualTo("01020000000000000003000000000000000400000002"
                        + "01000000000000000500000000000000060000000000000007010161"
                        + "02010000000000000008010162");
    }

    @Test
    void theSecondFormatStays() {
        assertThat(HexFormat.of().formatHex(EntryCodec.encode(new LogEntry.Upgrade())))
                .isEqualTo("0203");
        assertThat(HexFormat.of().formatHex(EntryCodec.encode(WITH_GRANTEE)))
                .isEqualTo("02020000000000000003000000000000000400000002"
                        + "01000000000000000500000000000000060000000000000007010161" + "0203683a31016e"
                        + "01000000000000000600000000000000060000000000000007010162" + "00");
    }

    @Test
    void theThirdFormatStays() throws IOException {
        LogEntry entry = new LogEntry.Decisions(3, 4, List.of(), new Horizon(5, 6));
        String bytes = "0302" + "00000000000000030000000000000004" + "00000000000000050000000000000006" + "00000000";

        assertThat(HexFormat.of().formatHex(EntryCodec.encode(entry))).isEqualTo(bytes);
        assertThat(EntryCodec.decode(HexFormat.of().parseHex(bytes), new SharedGrantees()))
                .isEqualTo(entry);
    }

    @Test
    void anUnknownEndCauseIsRejected() {
        byte[] bytes =
                HexFormat.of().parseHex("01020000000000000003000000000000000400000001" + "02030000000000000008010162");
        assertThatThrownBy(() -> EntryCodec.decode(bytes, new SharedGrantees()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("Unknown cause 3");
    }
}
