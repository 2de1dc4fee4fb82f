package io.ticketing.installer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads the third-party libraries and their licences from a bill of materials in CycloneDX JSON format. */
final class ThirdParty {
    private static final String OWN_GROUP = "io.ticketing";

    private ThirdParty() {}

    /** Reads the bill, and corrects the licence that its generator gets wrong. */
    static JsonNode read(Path billOfMaterials) throws IOException {
        JsonNode bill = JsonMapper.builder().build().readTree(Files.readAllBytes(billOfMaterials));
        for (JsonNode component : bill.path("components")) {
            // JLine calls its three clauses "The BSD License", which the generator takes for the original four.
            if (library(component).group().equals("org.jline")
                    && component.at("/licenses/0/license") instanceof ObjectNode licence
                    && licence.path("id").asString("").equals("BSD-4-Clause")) {
                licence.put("id", "BSD-3-Clause");
            }
        }
        return bill;
    }

    /** Returns each library once, in the order of the bill and without Ticketing's own modules. */
    static List<Library> libraries(JsonNode bill) {
        return StreamSupport.stream(bill.path("components").spliterator(), false)
                .map(ThirdParty::library)
                .filter(library -> !library.group().equals(OWN_GROUP))
                .distinct()
                .toList();
    }

    private static Library library(JsonNode component) {
        return new Library(
                component.path("group").asString(""),
                component.path("name").asString(""),
                component.path("version").asString(""),
                StreamSupport.stream(component.path("licenses").spliterator(), false)
                        .map(ThirdParty::licence)
                        .collect(Collectors.joining(" or ")));
    }

    private static String licence(JsonNode choice) {
        JsonNode licence = choice.path("license");
        return choice.path("expression")
                .asString(licence.path("id").asString(licence.path("name").asString("")));
    }
}
