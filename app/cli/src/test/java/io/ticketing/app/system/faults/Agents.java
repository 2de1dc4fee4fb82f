package io.ticketing.app.system.faults;

import com.sun.tools.attach.AgentInitializationException;
import com.sun.tools.attach.AgentLoadException;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.ticketing.app.drills.cluster.FileChannelHook;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Loads Java agents into the node processes that a test has started. */
final class Agents {
    private Agents() {}

    /** Calls {@code agentmain} of the agent class in the given process. */
    static void load(long processId, Class<?> agent, String argument) throws IOException {
        Path jar = Files.createTempFile("agent", ".jar");
        jar.toFile().deleteOnExit();
        FileChannelHook.writeAgentJar(jar, agent);
        try {
            VirtualMachine machine = VirtualMachine.attach(Long.toString(processId));
            try {
                machine.loadAgent(jar.toString(), argument);
            } finally {
                machine.detach();
            }
        } catch (AttachNotSupportedException | AgentLoadException | AgentInitializationException refused) {
            throw new IOException("Process " + processId + " did not take " + agent.getSimpleName() + ".", refused);
        }
    }
}
