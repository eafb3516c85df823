package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.call.ControlCalls;
import dev.muster.cli.console.Console.Terminal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Templates of {@code inspect} on fields that the JSON omits. The results are those of Docker's client 28.2. */
class InspectFormatTest {
    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @BeforeEach
    void answer() {
        String service = """
            {"ID":"x","Spec":{"Name":"db","Mode":{"Global":{}},
             "TaskTemplate":{"ContainerSpec":{"Mounts":[{"Target":"/d"}]}}}}""";
        daemon.json("/services/x", service);
        daemon.json("/services/x?insertDefaults=true", service);
        daemon.on(ControlCalls.getNode(), "node { id: \"x\" }");
        daemon.json("/nodes/x", "{\"ID\":\"x\"}");
        daemon.json("/containers/x/json", """
            {"Id":"x","State":{},"NetworkSettings":{"Networks":{"n":{}}}}""");
    }

    private Run run(String... words) {
        return Run.of(List.of(words), "", Map.of("MUSTER_HOST", daemon.host()), daemon.directory(), Terminal.NONE);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '\0', textBlock = """
        service => {{json .UpdateStatus}} {{.UpdateStatus}} => null <nil>
        service => {{if .UpdateStatus}}yes{{else}}no{{end}} => no
        service => {{and .UpdateStatus .UpdateStatus.State}} => <nil>
        service => {{or (not .UpdateStatus) .UpdateStatus.State}} => true
        service => [{{.Spec.TaskTemplate.ContainerSpec.User}}] {{.Version.Index}} => [] 0
        service => {{with .Spec.TaskTemplate.ContainerSpec}}{{.Env}} {{json .Env}} {{len .Env}}{{end}} => [] null 0
        service => {{range .Spec.TaskTemplate.ContainerSpec.Mounts}}{{.ReadOnly}} {{json .}}{{end}} => false {"Target":"/d"}
        service => {{.Spec.Labels}} {{json .Spec.Labels}} {{.Spec.Labels.a}} [{{index .Spec.Labels "a"}}] => map[] null <no value> []
        service => {{if .Spec.Mode.Global}}global{{end}} {{.Spec.Mode.Replicated}} => global <nil>
        node => {{.ManagerStatus}} => <nil>
        container => {{.ID}} {{.State.Health}} => x <nil>
        container => {{.Id}} => x
        container => {{range .NetworkSettings.Networks}}{{.Aliases}}{{end}} => []
        """)
    void anOmittedFieldHasItsZeroValue(String kind, String template, String text) {
        assertThat(run(kind, "inspect", "-f", template, "x")).isEqualTo(new Run(0, text + "\n", ""));
        assertThat(run("inspect", "--type", kind, "-f", template, "x")).isEqualTo(new Run(0, text + "\n", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{{.Bogus}}", "{{.Spec.Bogus}}", "{{.UpdateStatus.State}}"})
    void aFieldThatDoesNotExistIsAnError(String template) {
        assertThat(run("service", "inspect", "-f", template, "x").err()).contains("can't evaluate field");
    }
}
