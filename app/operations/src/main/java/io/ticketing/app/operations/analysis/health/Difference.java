package io.ticketing.app.operations.analysis.health;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * A setting in which some nodes differ from the others.
 *
 * @param sentence names the setting and those nodes, in the user's language
 */
public record Difference(String sentence, boolean needsLook) {
    public static List<Difference> among(List<ReportedHealth> nodes) {
        Map<NodeSetting, List<String>> names = new EnumMap<>(NodeSetting.class);
        for (ReportedHealth node : nodes) {
            node.differences().stream()
                    .flatMap(fact -> NodeSetting.of(fact).stream())
                    .distinct()
                    .forEach(setting -> names.computeIfAbsent(setting, _ -> new ArrayList<>())
                            .add(node.node().name()));
        }
        return names.entrySet().stream()
                .map(each -> new Difference(each.getKey().sentence(each.getValue()), matters(each.getKey(), nodes)))
                .toList();
    }

    /** The default heap follows the machine's memory, so another size is harmless as long as it is large enough. */
    private static boolean matters(NodeSetting setting, List<ReportedHealth> nodes) {
        return setting != NodeSetting.HEAP || nodes.stream().anyMatch(ReportedHealth::lacksHeapForItsKeyLimit);
    }
}
