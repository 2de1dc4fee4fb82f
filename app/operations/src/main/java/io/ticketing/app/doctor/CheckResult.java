package io.ticketing.app.doctor;

/**
 * One thing that was looked at.
 *
 * @param name what, in a word or two
 * @param detail what was found, for people
 * @param advice the next move, or empty where there is none to make or the detail names it
 */
public record CheckResult(String name, CheckStatus verdict, String detail, String advice) {}
