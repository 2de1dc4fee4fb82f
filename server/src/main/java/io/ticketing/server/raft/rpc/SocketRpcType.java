package io.ticketing.server.raft.rpc;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/** Makes Ratis use this package's transport. Ratis loads this class by name and calls its no-argument constructor. */
public final class SocketRpcType implements RpcType {
    public static final SocketRpcType INSTANCE = new SocketRpcType();

    @Override
    public String name() {
        return SocketRpcType.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new Factory(SocketSettings.in(parameters));
    }

    private record Factory(SocketSettings settings) implements ServerFactory {
        @Override
        public RpcType getRpcType() {
            return INSTANCE;
        }

        @Override
        public RaftServerRpc newRaftServerRpc(RaftServer server) {
            try {
                return new SocketRpc(server, settings);
            } catch (IOException noSocket) {
                throw new UncheckedIOException(noSocket);
            }
        }

        @Override
        public LogAppender newLogAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
            ((SocketRpc) server.getRaftServer().getServerRpc()).registerFollower(follower);
            LogAppender appender = ServerFactory.super.newLogAppender(server, leader, follower);
            RatisRepairs.wakeOnEveryEntry(appender);
            RatisRepairs.stepDownWithoutWaitingFor(appender);
            return appender;
        }
    }
}
