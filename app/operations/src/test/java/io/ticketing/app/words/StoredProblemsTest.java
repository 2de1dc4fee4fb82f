package io.ticketing.app.words;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.state.Action;
import io.ticketing.app.state.Link;
import io.ticketing.app.state.Store;
import io.ticketing.app.state.Target;
import io.ticketing.observer.ObserverSignal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoredProblemsTest {
    static Stream<Problem> stored() {
        return Stream.of(
                Problem.of("closed.server"),
                Problem.of("nobody.listens", "db7:5325"),
                Problem.of("nobody.listens.client", "db7:5225"),
                Problem.of("inflight", 1),
                Problem.of("inflight", 20),
                Problem.of("lost.reply", Problem.of("silent.again", "db7:5225", 5)),
                AppProblem.of("audit.holder", "10.0.3.7:4000"),
                AppProblem.of("readonly.profile", "busy"));
    }

    @ParameterizedTest
    @MethodSource("stored")
    void aSentenceFromAFileIsSaidInGermanAsItWouldHaveBeen(Problem problem) {
        assertThat(StoredProblems.read(problem.toString()).in(Locale.GERMAN)).isEqualTo(problem.in(Locale.GERMAN));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Connection reset: by peer", "The client was closed. The client was closed."})
    void otherWordsStayAsTheyAre(String text) {
        assertThat(StoredProblems.read(text).in(Locale.GERMAN)).isEqualTo(text);
    }

    @Test
    void aLostLinkOfARecordingHasItsCodeAgain() {
        Target target = Target.at(HostPort.DEFAULT);
        try (Store store = Store.ofCaller(() -> 0)) {
            store.dispatch(new Action.TargetChosen(target, false));
            store.dispatch(new Action.Observed(
                    target,
                    target.observer(),
                    new ObserverSignal.Lost(target.observer(), "The server is stopping.", 0)));

            assertThat(((Link.Lost) store.state().link()).reason().code()).isEqualTo("closed.stopping");
        }
    }
}
