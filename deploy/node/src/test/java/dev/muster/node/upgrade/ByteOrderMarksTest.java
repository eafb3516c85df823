package dev.muster.node.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.Stack;
import dev.muster.api.text.FileText;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.state.ClusterStateBuilder;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ByteOrderMarksTest {
    private static final String TEXT = "CITY=Köln\n";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aStoredEnvFileKeepsItsText(Charset encoding) throws IOException {
        for (String mark : List.of("", "\uFEFF")) {
            var stack = Stack.newBuilder().setId("s");
            stack.getInputsBuilder()
                    .addFilesBuilder()
                    .setPath("/a.env")
                    .setContent(ByteString.copyFrom(mark + TEXT, encoding));
            var stored = new ClusterStateBuilder(new ControlFixture().state())
                    .put(stack.build())
                    .build();

            var converted = ConvertedState.of(stored, new ByteOrderMarks());

            var file = converted.stacks().get("s").getInputs().getFiles(0);
            assertThat(FileText.decode(file.getContent().toByteArray())).isEqualTo(TEXT);
        }
    }
}
