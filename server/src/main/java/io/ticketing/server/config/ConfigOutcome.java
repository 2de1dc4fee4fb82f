package io.ticketing.server.config;

import java.util.List;

/** The result of reading a configuration. */
public sealed interface ConfigOutcome {
    /** The configuration is usable, possibly with warnings. */
    record Valid(ServerConfig config, List<ConfigProblem> warnings) implements ConfigOutcome {}

    /** The configuration has at least one error. The list contains all of them. */
    record Invalid(List<ConfigProblem> problems) implements ConfigOutcome {}
}
