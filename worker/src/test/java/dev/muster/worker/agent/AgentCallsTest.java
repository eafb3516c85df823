package dev.muster.worker.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.muster.api.CallAnnouncement;
import dev.muster.api.CallFrame;
import dev.muster.api.CallStart;
import dev.muster.api.ContainerRequest;
import dev.muster.api.PullRequest;
import dev.muster.api.RelayOutput;
import dev.muster.api.RemoveVolumeRequest;
import dev.muster.api.channel.CallFailure;
import dev.muster.api.channel.CallFrames;
import dev.muster.api.channel.NodeCall;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Relayed requests, and other calls from a manager. */
@Timeout(120)
@Tag("kernel")
class AgentCallsTest {
    private static final ContainerRequest GET =
            ContainerRequest.newBuilder().setMethod("GET").setPath("/x").build();
    private static final RemoveVolumeRequest REMOVE =
            RemoveVolumeRequest.newBuilder().setName("gone").build();

    @TempDir
    Path directory;

    @AutoClose
    private AgentLab node;

    private FakeManager manager;

    @BeforeEach
    void start() throws Exception {
        node = new AgentLab(directory);
        manager = node.manager();
    }

    private <O> Conversation<Empty, O> call(String name, MessageLite request, Parser<O> outputs) throws Exception {
        node.connect(manager.address());
        manager.listeners
                .take()
                .onNext(CallAnnouncement.newBuilder().setId("c1").build());
        var frames = manager.accepted.take();
        var start = CallStart.newBuilder().setCall(name).setRequest(request.toByteString());
        frames.send(CallFrame.newBuilder().setStart(start).build());
        return CallFrames.typed(frames, outputs);
    }

    @Test
    void answersARelayedRequest() throws Exception {
        var call = call("Relay", GET, RelayOutput.parser());
        var bodies = new ArrayList<String>();
        for (var next = call.next(); next.isPresent(); next = call.next()) {
            next.filter(RelayOutput::hasHead)
                    .ifPresent(output -> bodies.add(output.getHead().getBody().toStringUtf8()));
        }
        assertThat(bodies).containsExactly("GET /x");
    }

    @Test
    void aCancellableCallIsInterruptedWhenItsCallerHasGone() throws Exception {
        var started = new CountDownLatch(1);
        var interrupted = new CountDownLatch(1);
        node.agent.answerCancellable(NodeCall.PULL, _ -> {
            started.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException _) {
                interrupted.countDown();
            }
            return Empty.getDefaultInstance();
        });
        var call = call("Pull", PullRequest.getDefaultInstance(), Empty.parser());
        started.await();

        call.close();

        assertThat(interrupted.await(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void aCancellableCallAnswers() throws Exception {
        node.agent.answerCancellable(NodeCall.PULL, _ -> Empty.getDefaultInstance());

        var call = call("Pull", PullRequest.getDefaultInstance(), Empty.parser());

        assertThat(call.next()).isPresent();
        assertThat(call.next()).isEmpty();
    }

    @Test
    void aFailedCallHasACode() throws Exception {
        assertThatThrownBy(call("RemoveVolume", REMOVE, Empty.parser())::next)
                .isInstanceOfSatisfying(
                        CallFailure.class, failure -> assertThat(failure.code()).isEqualTo(RpcCode.NOT_FOUND));
    }

    @Test
    void refusesACallOfALaterVersion() throws Exception {
        assertThatThrownBy(call("Build", REMOVE, Empty.parser())::next)
                .hasMessage("this node does not have the call Build: upgrade Muster on it");
    }
}
