package io.ticketing.app.drill;

import com.sun.tools.attach.AgentInitializationException;
import com.sun.tools.attach.AgentLoadException;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * Makes a process wait before every flush of a file to its disk, as a slow disk does. It is an agent for Java, loaded into the
 * process while that runs: all else there is as it was, and what it has not flushed is not on the disk. Source: {@link
 * java.lang.instrument}.
 */
public final class SlowFlushes implements ClassFileTransformer {
    private static final String FLUSHED_BY = "sun.nio.ch.FileChannelImpl";
    private static @Nullable SlowFlushes slow;

    private final long millis;

    private SlowFlushes(long millis) {
        this.millis = millis;
    }

    /**
     * From now on each flush of this process takes longer.
     *
     * @param millis by so much, 0 for not at all
     * @param directory to write an agent to
     */
    static void set(long processId, long millis, Path directory)
            throws IOException, AttachNotSupportedException, AgentLoadException, AgentInitializationException {
        VirtualMachine machine = VirtualMachine.attach(Long.toString(processId));
        try {
            machine.loadAgent(agentIn(directory).toString(), Long.toString(millis));
        } finally {
            machine.detach();
        }
    }

    /** Nothing but a name: the process has this class on its own class path. */
    private static Path agentIn(Path directory) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Agent-Class", SlowFlushes.class.getName());
        manifest.getMainAttributes().putValue("Can-Retransform-Classes", "true");
        Path agent = directory.resolve("slow-flushes.jar");
        try (OutputStream file = Files.newOutputStream(agent);
                JarOutputStream _ = new JarOutputStream(file, manifest)) {
            return agent;
        }
    }

    /** Called by Java in the process that is to be slow. */
    public static synchronized void agentmain(String millis, Instrumentation process)
            throws ClassNotFoundException, UnmodifiableClassException {
        if (slow != null) {
            process.removeTransformer(slow);
        }
        slow = new SlowFlushes(Long.parseLong(millis));
        process.addTransformer(slow, true);
        process.retransformClasses(Class.forName(FLUSHED_BY));
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            String name,
            @Nullable Class<?> loaded,
            @Nullable ProtectionDomain domain,
            byte[] bytes) {
        return loaded != null && FileChannel.class.isAssignableFrom(loaded) && millis > 0 ? slowed(bytes) : null;
    }

    private byte[] slowed(byte[] bytes) {
        ClassFile format = ClassFile.of();
        return format.transformClass(
                format.parse(bytes),
                ClassTransform.transformingMethodBodies(
                        method -> method.methodName().equalsString("force"), new WaitFirst()));
    }

    private final class WaitFirst implements CodeTransform {
        @Override
        public void atStart(CodeBuilder code) {
            code.loadConstant(millis)
                    .invokestatic(
                            Thread.class.describeConstable().orElseThrow(),
                            "sleep",
                            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_long));
        }

        @Override
        public void accept(CodeBuilder code, CodeElement element) {
            code.with(element);
        }
    }
}
