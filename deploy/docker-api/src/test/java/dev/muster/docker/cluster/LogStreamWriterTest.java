package dev.muster.docker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.LogStream;
import dev.muster.api.ServiceLogsResponse;
import dev.muster.docker.request.DockerRequest;
import dev.muster.manager.control.gate.AskedExchange;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LogStreamWriterTest {
    private static String written(String query, boolean raw, String warning) throws IOException {
        var exchange = new AskedExchange("GET", "/services/web/logs?" + query, Map.of(), "");
        var writer = new LogStreamWriter(
                new DockerRequest(exchange.at(exchange.path(), Map.of(DockerRequest.API_VERSION, "1.51"))), raw);
        var response = ServiceLogsResponse.newBuilder().setWarning(warning);
        var message = response.addMessagesBuilder()
                .setStream(LogStream.LOG_STDERR)
                .setLine(ByteString.copyFromUtf8("oops\n"))
                .putAttributes("a", "b c");
        message.getContextBuilder().setNodeId("n").setServiceId("s").setTaskId("t");
        writer.write(response.build());
        writer.end();
        return exchange.answer();
    }

    @Test
    void aLineIsInAFrameOfItsStreamAndAWarningComesLast() throws IOException {
        assertThat(written("", false, "")).isEqualTo("\2\0\0\0\0\0\0\5oops\n");
        assertThat(written("", false, "node down"))
                .startsWith("\2\0\0\0\0\0\0\5oops\n\3\0\0\0")
                .endsWith("node down\n");
    }

    @Test
    void aTerminalsLineHasItsTimeThenItsDetailsAndNoFrame() throws IOException {
        assertThat(written("timestamps=1&details=1", true, ""))
                .isEqualTo(
                        "1970-01-01T00:00:00.000000000Z a=b+c,com.docker.swarm.node.id=n,com.docker.swarm.service.id=s,com.docker.swarm.task.id=t oops\n");
    }
}
