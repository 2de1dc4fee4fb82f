package io.ticketing.installer;

/**
 * A third-party library that is shipped with the program.
 *
 * @param group the Maven group id
 * @param name the Maven artifact id
 * @param licences the SPDX ids or names of its licences, joined by " or "; empty if the library states none
 */
record Library(String group, String name, String version, String licences) {
    String line() {
        return "%-44s %-16s %s".formatted(group + ":" + name, version, licences);
    }
}
