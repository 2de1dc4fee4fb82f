package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the clients of one application experienced. Nothing in it comes from an observer of the server. */
record ClientLog(Set<Key> keys, List<Request> requests, Map<Long, Hold> holdsByToken) {
    ClientLog() {
        this(new HashSet<>(), new ArrayList<>(), new HashMap<>());
    }
}
