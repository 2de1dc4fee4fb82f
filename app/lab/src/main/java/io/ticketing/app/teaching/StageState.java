package io.ticketing.app.teaching;

import io.ticketing.app.scenario.run.WriteResult;
import io.ticketing.app.scene.ScenarioKey;
import java.util.List;
import java.util.Optional;

/**
 * An immutable snapshot of the stage, which is the picture of a lock and its clients that learners see.
 *
 * @param clockNanos the server's time since the scenario or the class began
 * @param key the key shown in the centre
 * @param people all clients, including the holder and the waiters
 */
public record StageState(
        long clockNanos,
        ScenarioKey key,
        List<ScenarioKey> otherKeys,
        List<Person> people,
        Optional<Resource> resource) {
    /**
     * The resource that the lock protects.
     *
     * @param fencing whether the resource checks tokens
     * @param highestToken the highest token seen, unsigned; 0 before the first write
     * @param write the write that happens at this instant, if any
     */
    public record Resource(String name, boolean fencing, long highestToken, Optional<WriteResult> write) {}

    /** Returns the clients that neither hold the key nor wait for it. */
    public List<Person> bystanders() {
        return people.stream()
                .filter(person -> !(key.hasHolder() && person.name().equals(key.holder()))
                        && !key.waiters().contains(person.name()))
                .toList();
    }

    /** Returns the client with this name, or one without a status if the name is unknown. */
    public Person person(String name) {
        return people.stream()
                .filter(person -> person.name().equals(name))
                .findFirst()
                .orElse(Person.named(name));
    }

    /** Returns a copy with the clock and the lease advanced. Holders and waiters do not change. */
    public StageState later(long nanos) {
        return new StageState(clockNanos + nanos, key.later(nanos), otherKeys, people, resource);
    }
}
