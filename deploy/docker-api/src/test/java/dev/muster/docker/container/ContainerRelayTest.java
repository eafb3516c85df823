package dev.muster.docker.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.CallFrame;
import dev.muster.api.ContainerRequest;
import dev.muster.api.Filter;
import dev.muster.api.RelayInput;
import dev.muster.api.RelayOutput;
import dev.muster.api.ResponseHead;
import dev.muster.api.channel.CallFrames;
import dev.muster.docker.request.DockerRequest;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.LocalConversation;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The test plays the node. */
@Timeout(120)
class ContainerRelayTest {
    private final LocalConversation.Pair<CallFrame, CallFrame> both = LocalConversation.open();
    private final Conversation<RelayInput, RelayOutput> call = CallFrames.typed(both.asking(), RelayOutput.parser());
    private final Conversation<RelayOutput, RelayInput> node = CallFrames.typed(both.answering(), RelayInput.parser());

    @Test
    void aRequestSaysWhoAsksAndWhat() {
        var exchange = new AskedExchange("POST", "/containers/web/stop?t=3", Map.of(), "")
                .by(new HttpCaller("ann", UserRole.OPERATOR, "192.0.2.1"))
                .at("/containers/web/stop", Map.of(DockerRequest.API_VERSION, "1.51"));
        assertThat(ContainerRelay.request(exchange, "/containers/c1/stop"))
                .isEqualTo(ContainerRequest.newBuilder()
                        .setMethod("POST")
                        .setPath("/containers/c1/stop")
                        .addQuery(Filter.newBuilder().setKey("t").addValues("3"))
                        .setApiVersion("1.51")
                        .setCaller("ann")
                        .setRole("operator")
                        .setAddress("192.0.2.1")
                        .build());
    }

    @Test
    void theBodyGoesThereAndTheAnswerComesBack() throws IOException {
        var exchange = new AskedExchange("PUT", "/", Map.of(), "content");
        Thread.ofVirtual().start(() -> {
            try {
                var said = node.next().orElseThrow().getData();
                var head = ResponseHead.newBuilder()
                        .setStatus(201)
                        .setContentType("text/plain")
                        .putHeaders("Ended", "" + node.next().orElseThrow().getEndOfData())
                        .setBody(said.concat(ByteString.copyFromUtf8(" taken")));
                node.send(RelayOutput.newBuilder().setHead(head).build());
                node.send(RelayOutput.getDefaultInstance());
                both.answering().send(CallFrames.SUCCESS);
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        });
        ContainerRelay.run(exchange, call);
        assertThat(exchange.status()).isEqualTo(201);
        assertThat(exchange.answer()).isEqualTo("content taken");
        assertThat(exchange.answeredHeader("Ended")).isEqualTo("true");
    }

    @Test
    void whyANodeCannotBeReachedIsTold() throws IOException {
        both.answering().send(CallFrames.failure(RpcCode.UNAVAILABLE, "node w1 is not available"));
        assertThatThrownBy(() -> ContainerRelay.run(new AskedExchange(), call))
                .isInstanceOf(HttpFailure.class)
                .hasMessage("the container cannot be reached: node w1 is not available");
    }
}
