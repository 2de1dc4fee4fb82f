package io.ticketing.app.teaching;

import io.ticketing.app.scenario.ScenarioKey;
import io.ticketing.app.scenario.WriteResult;
import java.util.List;
import java.util.Optional;

/**
 * What the stage shows at one instant. Immutable.
 *
 * @param clockNanos the server's time since the story or the class began
 * @param key the one in the middle
 * @param people everybody, also those who hold the key or wait for it
 */
public record StageState(
        long clockNanos,
        ScenarioKey key,
        List<ScenarioKey> otherKeys,
        List<Person> people,
        Optional<Resource> resource) {
    /**
     * What the lock protects.
     *
     * @param fencing whether it checks tokens
     * @param highestToken unsigned; 0 before the first write
     * @param write the one of this instant
     */
    public record Resource(String name, boolean fencing, long highestToken, Optional<WriteResult> write) {}

    /** Those who neither hold the key nor wait for it. */
    public List<Person> bystanders() {
        return people.stream()
                .filter(person -> !(key.hasHolder() && person.name().equals(key.holder()))
                        && !key.waiters().contains(person.name()))
                .toList();
    }

    /** The client of this name. */
    public Person person(String name) {
        return people.stream()
                .filter(person -> person.name().equals(name))
                .findFirst()
                .orElse(Person.named(name));
    }

    /** The same with the clock and the lease moved on, and nothing decided. */
    public StageState later(long nanos) {
        return new StageState(clockNanos + nanos, key.later(nanos), otherKeys, people, resource);
    }
}
