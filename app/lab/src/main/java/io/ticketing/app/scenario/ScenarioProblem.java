package io.ticketing.app.scenario;

/**
 * Something in a scenario's file that cannot be followed.
 *
 * @param place file and line
 * @param sentence what is wrong, and what is allowed
 */
public record ScenarioProblem(String place, String sentence) {
    @Override
    public String toString() {
        return place + ": " + sentence;
    }
}
