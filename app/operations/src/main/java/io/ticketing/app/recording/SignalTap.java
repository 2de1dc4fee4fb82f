package io.ticketing.app.recording;

import io.ticketing.app.state.Target;
import io.ticketing.observer.ObserverSignal;
import io.ticketing.protocol.HostPort;

/** Hears what observer sessions report, besides those for whom they were opened. Called from any thread; returns at once. */
public interface SignalTap {
    /** A session to a node of this target begins. */
    void opened(Target target, HostPort node);

    /** It reported this. */
    void heard(Target target, HostPort node, ObserverSignal signal);

    /** From now on it tells no keys: those of before are not those of later. */
    void keysEnded(Target target, HostPort node);

    /** It was closed here. */
    void closed(Target target, HostPort node);
}
