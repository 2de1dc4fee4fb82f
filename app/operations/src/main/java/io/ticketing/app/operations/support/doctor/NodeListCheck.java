package io.ticketing.app.operations.support.doctor;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.observer.proto.Listener;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.NodeAddress;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that the nodes belong to one cluster and that the user's addresses match the cluster's configuration. It
 * performs no I/O.
 *
 * @param welcomes the messages in which the nodes describe themselves and their cluster, one from each node whose
 *     observer port responded
 * @param given the client addresses that the user gave, in order
 */
record NodeListCheck(List<Welcome> welcomes, List<HostPort> given) {
    private static final String STEP = "members";

    void compare(DoctorResultBuilder diagnosis) {
        if (welcomes.isEmpty()) {
            diagnosis.skipped(STEP, AppProblem.of("doctor.members.silent"));
        } else if (welcomes.stream().anyMatch(welcome -> welcome.getMode() != Mode.MODE_CLUSTER)) {
            diagnosis.failed(STEP, AppProblem.of("doctor.members.single"), AppProblem.of("doctor.members.only"));
        } else if (welcomes.stream().map(NodeListCheck::lists).distinct().count() > 1) {
            diagnosis.failed(
                    STEP, AppProblem.of("doctor.members.differ", differences()), AppProblem.of("doctor.members.peers"));
        } else {
            compareWithGiven(lists(welcomes.getFirst()), diagnosis);
        }
    }

    private Problem differences() {
        return welcomes.stream()
                .map(welcome -> Problem.verbatim(lists(welcome).toString()))
                .reduce((first, second) -> AppProblem.of("doctor.versus", first, second))
                .orElseThrow();
    }

    /** Returns, for each protocol version, the client addresses of the nodes in their configured order. */
    private static Map<String, List<String>> lists(Welcome welcome) {
        Map<String, List<String>> lists = new TreeMap<>();
        for (NodeAddress node : welcome.getNodesList()) {
            for (Listener listener : node.getListenersList()) {
                lists.computeIfAbsent(listener.getWire(), _ -> new ArrayList<>())
                        .add(listener.getAddress());
            }
        }
        return lists;
    }

    private void compareWithGiven(Map<String, List<String>> lists, DoctorResultBuilder diagnosis) {
        List<String> named = given.stream().map(HostPort::toString).toList();
        if (lists.containsValue(named)) {
            diagnosis.passed(STEP, AppProblem.of("doctor.members"));
            return;
        }
        Problem other = AppProblem.of("doctor.members.other", lists, named);
        if (lists.values().stream().anyMatch(list -> list.size() == named.size())) {
            // Ticketing's own client finds the leader at any addresses, so only the published clients are affected.
            diagnosis.warned(STEP, other, AppProblem.of("doctor.members.order"));
        } else {
            diagnosis.failed(STEP, other, AppProblem.of("doctor.members.order"));
        }
    }
}
