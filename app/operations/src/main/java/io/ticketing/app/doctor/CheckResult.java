package io.ticketing.app.doctor;

/**
 * The result of one of the checks of {@code ticketing doctor}.
 *
 * @param name the name of the check, in a word or two
 * @param detail what the check found, as text for the user
 * @param advice the next step; empty if none is needed or the detail already contains it
 */
public record CheckResult(String name, CheckStatus verdict, String detail, String advice) {}
