import module java.base;

import io.ticketing.app.operations.platform.process.JvmOptions;

/** Runs the program from Maven's class path, with the console's JVM options. The profile "run" in app/cli calls this. */
class RunConsole {
    void main(String[] arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(JvmOptions.section("all"));
        command.addAll(JvmOptions.section("console"));
        if (ModuleLayer.boot().findModule("javafx.base").isPresent()) {
            command.addAll(JvmOptions.section("javafx"));
        }
        if (Runtime.version().feature() > 25) {
            command.addAll(JvmOptions.section("newer-java"));
        }
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), "io.ticketing.app.boot.Main"));
        command.addAll(List.of(arguments));
        System.exit(new ProcessBuilder(command).inheritIO().start().waitFor());
    }
}
