package io.ticketing.benchmarks.server;

import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ConfigOutcome;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.ServerConfigReader;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.config.Setting;
import io.ticketing.server.loop.AbstractLockLoop;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * The main class of a {@link MeasuredProcess}. It reads one command from each line of standard input, answers with a
 * line of numbers, and exits at the end of the input.
 */
final class ServerHost {
    private static final Pattern HEAP = Pattern.compile("Total +\\d+ +(\\d+)");
    private static final Pattern DIRECT_BUFFERS = Pattern.compile("Other \\(reserved=\\d+, committed=(\\d+)");

    private Optional<TicketingServer> server = Optional.empty();

    private ServerHost() {}

    public static void main(String[] arguments) throws IOException, JMException {
        PrintStream answers = System.out;
        System.setOut(System.err);
        ServerHost host = new ServerHost();
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            List<String> fields = List.of(line.split("\t", -1));
            answers.println(host.answer(fields.getFirst(), fields.subList(1, fields.size())));
        }
    }

    private String answer(String request, List<String> parameters) throws IOException, JMException {
        return switch (request) {
            case "serve" -> serve(parameters);
            case "memory" -> Long.toString(memoryBytes(Path.of(parameters.getFirst())));
            case "counts" -> counts(server.orElseThrow());
            default -> throw new IllegalArgumentException(request);
        };
    }

    private String serve(List<String> flagsAndValues) {
        server.ifPresent(TicketingServer::close);
        ServerFlags flags = ServerFlags.NONE
                .with(ServerSettings.LISTEN, "0.3=127.0.0.1:0")
                .with(ServerSettings.OBSERVER, "127.0.0.1:0");
        for (Setting<?> setting : ServerSettings.all()) {
            int at = flagsAndValues.indexOf(setting.flag());
            flags = at < 0 ? flags : flags.with(setting, flagsAndValues.get(at + 1));
        }
        ServerConfig config =
                ((ConfigOutcome.Valid) ServerConfigReader.read(Optional.empty(), Map.of(), flags)).config();
        TicketingServer started = ((StartOutcome.Started) TicketingServer.start(config)).server();
        server = Optional.of(started);
        return started.addresses().getFirst().address().port() + " "
                + started.observerAddress().orElseThrow().port();
    }

    private static String counts(TicketingServer running) {
        AbstractLockLoop loop = running.loop();
        return CompletableFuture.supplyAsync(
                        () -> loop.state().keyCount() + " " + loop.state().waiterCount() + " "
                                + running.figures().openCount(),
                        loop)
                .join();
    }

    private static long memoryBytes(Path histogramFile) throws IOException, JMException {
        String histogram = diagnose("gcClassHistogram");
        Files.writeString(histogramFile, histogram);
        return number(HEAP, histogram) + number(DIRECT_BUFFERS, diagnose("vmNativeMemory", "scale=b"));
    }

    private static String diagnose(String command, String... options) throws JMException {
        return (String) ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        command,
                        new Object[] {options},
                        new String[] {String[].class.getName()});
    }

    private static long number(Pattern pattern, String report) {
        return Long.parseLong(
                pattern.matcher(report).results().findFirst().orElseThrow().group(1));
    }
}
