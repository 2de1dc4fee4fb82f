package io.ticketing.app.operations.support.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.Listener;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.NodeAddress;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.ClientToken;
import io.ticketing.tls.ClientTls;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NodeListCheckTest {
    private static final Welcome NODE = node("db7:5225", "db8:5225", "db9:5225");

    private static Welcome node(String... members) {
        Welcome.Builder welcome = Welcome.newBuilder().setMode(Mode.MODE_CLUSTER);
        for (String member : members) {
            welcome.addNodes(NodeAddress.newBuilder()
                    .addListeners(Listener.newBuilder().setWire("0.4").setAddress(member)));
        }
        return welcome.build();
    }

    private static CheckResult compared(List<Welcome> welcomes, String... typed) {
        DoctorResultBuilder notes = new DoctorResultBuilder(DoctorResult.CLUSTER, (_, _) -> {});
        new NodeListCheck(welcomes, requestFor(typed).clients()).compare(notes);
        return notes.build().steps().getFirst();
    }

    private static DoctorRequest requestFor(String... typed) {
        return new DoctorRequest(
                List.of(typed),
                List.of(),
                ClientToken.NONE,
                ObserverToken.NONE,
                Optional.empty(),
                new ClientTls.Off(),
                Duration.ofSeconds(1));
    }

    @Test
    void anAddressWithoutAPortUsesTheDefaultPort() {
        assertThat(compared(List.of(NODE, NODE), "db7", " db8:5225", "db9").verdict())
                .isEqualTo(CheckStatus.PASSED);
    }

    @Test
    void anotherOrderAndAnotherPortAreWarnings() {
        assertThat(Stream.of(
                                compared(List.of(NODE), "db8", "db7", "db9"),
                                compared(List.of(NODE), "db7", "db8", "db9:5226"))
                        .map(CheckResult::verdict))
                .containsOnly(CheckStatus.WARNED);
    }

    @Test
    void aMissingNodeFails() {
        assertThat(compared(List.of(NODE), "db7", "db8").verdict()).isEqualTo(CheckStatus.FAILED);
    }

    @Test
    void nodesThatNameOtherMembersFail() {
        CheckResult step = compared(List.of(NODE, node("db7:5225", "db8:5225")), "db7", "db8", "db9");

        assertThat(step.verdict()).isEqualTo(CheckStatus.FAILED);
        assertThat(step.detail()).contains(" versus ");
    }
}
