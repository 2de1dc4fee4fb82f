package io.ticketing.benchmarks.comparison;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import java.io.IOException;
import java.io.OutputStream;

/**
 * The main class of one Hazelcast member. It takes its port as the argument, prints "ready", and exits when its
 * standard input is closed.
 */
final class HazelcastMember {
    private HazelcastMember() {}

    public static void main(String[] arguments) throws IOException {
        Config config = new Config().setClusterName(HazelcastLocks.CLUSTER);
        config.getNetworkConfig()
                .setPort(Integer.parseInt(arguments[0]))
                .setPortAutoIncrement(false)
                .getInterfaces()
                .setEnabled(true)
                .addInterface("127.0.0.1");
        var join = config.getNetworkConfig().getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).setMembers(HazelcastLocks.ADDRESSES);
        config.getCPSubsystemConfig().setCPMemberCount(HazelcastLocks.ADDRESSES.size());
        var member = Hazelcast.newHazelcastInstance(config);
        System.out.println("ready");
        System.in.transferTo(OutputStream.nullOutputStream());
        member.getLifecycleService().terminate();
        Runtime.getRuntime().halt(0);
    }
}
