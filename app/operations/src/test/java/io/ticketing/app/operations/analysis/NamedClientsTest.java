package io.ticketing.app.operations.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.ClientRegistry;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.columns.EventColumns;
import io.ticketing.app.operations.columns.events.EventFormatter;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.MessageDecoder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.proto.Event;
import io.ticketing.observer.proto.EventKind;
import io.ticketing.observer.proto.Row;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what the console and the commands make of the names of client tokens. All clients are behind one gateway. */
class NamedClientsTest {
    private static final Service BILLING = new Service("Billing", "Payments", "", "");
    private static final Service GATEWAY = new Service("gateway", "Network", "", "");
    private static final NameTable TABLE =
            new NameTable(List.of(new NameRow("pay:", "", BILLING), new NameRow("", "10.0.0.1", GATEWAY)));

    @Test
    void aTokenNameIsShownBeforeTheNameFromTheTable() {
        assertThat(NameTable.EMPTY.client("billing@10.0.0.1:4000")).isEqualTo("billing (10.0.0.1:4000)");
        assertThat(TABLE.client("search@10.0.0.1:4000")).isEqualTo("search (10.0.0.1:4000)");
        assertThat(TABLE.client("10.0.0.1:4000")).isEqualTo("gateway (10.0.0.1:4000)");
    }

    @Test
    void theContactIsFoundByTheTokenNameAndThenByTheAddress() {
        assertThat(TABLE.ofAddress("billing@10.0.0.1:4000")).contains(BILLING);
        assertThat(TABLE.ofAddress("search@10.0.0.1:4000")).contains(GATEWAY);
    }

    @Test
    void clientsWithDifferentNamesAreNeverGroupedTogether() {
        ClientRegistry registry = new ClientRegistry();
        long owner = 7L << 32;

        assertThat(registry.of(new ClientId("billing@10.0.0.1:4000", 1, owner, 0)))
                .isSameAs(registry.of(new ClientId("billing@10.0.0.1:4001", 2, owner + 1, 0)))
                .isNotSameAs(registry.of(new ClientId("search@10.0.0.1:4002", 3, owner + 2, 0)));
    }

    @Test
    void aHostWithoutANameIncludesTheClientsOfAllNames() {
        assertThat(new Subject.OfAddress("10.0.0.1").includes("billing@10.0.0.1:4000"))
                .isTrue();
        assertThat(new Subject.OfAddress("search@10.0.0.1").includes("billing@10.0.0.1:4000"))
                .isFalse();
    }

    @Test
    void aReleaseThatTheServerCallsForcedIsForcedForEveryConsole() {
        LockSpan hold = endedBy(release("ann", true));

        assertThat(hold.outcome()).isEqualTo(LockSpan.SpanOutcome.FORCED);
        assertThat(hold.address()).isEqualTo("billing@10.0.0.1:4000");
    }

    @Test
    void withoutThatEvidenceNoForceIsClaimed() {
        assertThat(endedBy(release("billing", false)).outcome()).isEqualTo(LockSpan.SpanOutcome.RELEASED);
        assertThat(endedBy(release("", false)).outcome()).isEqualTo(LockSpan.SpanOutcome.RELEASED_ELSEWHERE);
    }

    @Test
    void aPrintedEventSaysWhoReleasedWhoseLock() {
        assertThat(new EventFormatter().line(release("ann", true), NameTable.EMPTY))
                .endsWith("\t10.0.0.1:5000\treleased by force by ann, after billing had held it for 500 ms\t\tann");
    }

    @Test
    void scriptsGetPlainAddressesAndTheNamesInFieldsOfTheirOwn() {
        assertThat(EventColumns.json(release("ann", true), "", TABLE))
                .containsEntry("address", "10.0.0.1:5000")
                .containsEntry("addressTokenName", "ann")
                .containsEntry("holderAddress", "10.0.0.1:4000")
                .containsEntry("holderAddressTokenName", "billing")
                .containsEntry("holderAddressTeam", "Payments")
                .containsEntry("forced", true);
    }

    private static LockSpan endedBy(ReportedEvent release) {
        List<LockSpan> ended = new ArrayList<>();
        LockTracker tracker = new LockTracker(InsightLimits.DEFAULT);
        tracker.listen(new LockListener() {
            @Override
            public void holdEnded(EndedSpan hold) {
                ended.add(hold.span());
            }
        });
        tracker.accept(Changes.NONE.withEvents(List.of(release), 0), 0);
        return ended.getFirst();
    }

    private static ReportedEvent release(String tokenName, boolean forced) {
        Event event = Event.newBuilder()
                .setKind(EventKind.EVENT_KIND_RELEASED)
                .setRow(Row.ROW_R2)
                .addKeys(ByteString.copyFromUtf8("k"))
                .setFencingToken(5)
                .setHeldMillis(500)
                .setConnection(2)
                .setAddress("10.0.0.1:5000")
                .setTokenName(tokenName)
                .setHolderAddress("10.0.0.1:4000")
                .setHolderTokenName("billing")
                .setForced(forced)
                .build();
        return MessageDecoder.event(event, 0, 0);
    }

    @Test
    void aClosedConnectionIsNotTheClientThatHasItsPortNow() {
        ClientRegistry registry = new ClientRegistry();
        ClientId open = new ClientId("10.0.0.1:4000", 9, 1, 0);
        Client successor = registry.of(open);

        assertThat(registry.of(new ClientId("10.0.0.1:4000", 0, 7L << 32, 5))).isNotSameAs(successor);
        assertThat(registry.of(open)).isSameAs(successor);
    }
}
