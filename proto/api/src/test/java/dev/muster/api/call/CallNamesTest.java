package dev.muster.api.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.rpc.Call;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The call names on the wire must not change, because commands and daemons of different versions talk to each other.
 */
class CallNamesTest {
    private static final String CONTROL = """
        GetCluster UpdateCluster GetUnlockKey GetNode ListNodes UpdateNode RemoveNode CreateService GetService
        ListServices UpdateService RemoveService ServiceLogs GetTask ListTasks CreateSecret GetSecret
        ListSecrets UpdateSecret RemoveSecret CreateConfig GetConfig ListConfigs UpdateConfig RemoveConfig
        CreateNetwork GetNetwork ListNetworks RemoveNetwork ApplyStack RemoveStack
        """;

    private static final String NODE = """
        Init Join Leave Unlock Backup Restore RestoreUpload NodeInfo Version
        """;

    @Test
    void callsAreNamedAsReleasedCommandsNameThem() {
        assertThat(names(ControlCalls.class)).containsAll(released("muster.v1.Control/", CONTROL));
        assertThat(names(NodeCalls.class)).containsAll(released("muster.v1.NodeControl/", NODE));
    }

    private static List<String> released(String service, String methods) {
        return Arrays.stream(methods.strip().split("\\s+")).map(service::concat).toList();
    }

    private static List<String> names(Class<?> declarations) {
        return Arrays.stream(declarations.getMethods())
                .filter(method -> method.getReturnType() == Call.class)
                .map(method -> {
                    try {
                        return ((Call<?, ?>) method.invoke(null)).name();
                    } catch (ReflectiveOperationException e) {
                        throw new LinkageError(e.getMessage(), e);
                    }
                })
                .toList();
    }
}
