package io.ticketing.server.replica;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.lock.KeyMap;
import java.util.List;
import org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the replicated lock state is linearizable while one thread applies entries and others read. */
@Tag("long")
class ReplicaThreadsTest {
    @Test
    void noHalfOfAnEntryIsSeen() {
        check(Calls.class);
    }

    @Test
    void thePlantedRaceOfAMarkThatIsReadInTwoStepsIsFound() {
        assertThatThrownBy(() -> check(CallsWithARace.class)).hasMessageContaining("Invalid execution results");
    }

    private static void check(Class<?> calls) {
        new ModelCheckingOptions()
                .iterations(6)
                .invocationsPerIteration(50)
                .threads(2)
                .actorsPerThread(2)
                .actorsBefore(0)
                .actorsAfter(0)
                .minimizeFailedScenario(false)
                // Lincheck would mistake a loop over all shards for a livelock, and spend its interleavings on it.
                .loopBound(4 * KeyMap.SHARDS)
                .addGuarantee(ManagedStrategyGuaranteeKt.forClasses(KeyMap.class.getName())
                        .allMethods()
                        .treatAsAtomic())
                .check(calls);
    }

    /** The operations that Lincheck calls. */
    public static class Calls {
        private static final LogEntry GRANT = new LogEntry.Decisions(
                0, 1, List.of(new Decision.Granted(KeySet.of(Key.of("a"), Key.of("b")), 1, 2, 3, null)));

        final Replica replica = new Replica();

        @Operation
        public boolean apply() {
            return replica.apply(GRANT, 1, 0);
        }

        @Operation
        public Replica.IndexedChecksum mark() {
            return replica.indexedChecksum();
        }

        @Operation
        public Replica.Copy copy() {
            return replica.copy();
        }
    }

    public static class CallsWithARace extends Calls {
        @Override
        public Replica.IndexedChecksum mark() {
            return new Replica.IndexedChecksum(replica.progress().appliedIndex(), replica.checksum());
        }
    }
}
