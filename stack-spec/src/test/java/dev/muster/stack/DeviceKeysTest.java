package dev.muster.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.TaskSpec;
import dev.muster.api.container.DeviceRequests;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeviceKeysTest {

    private static String meaning(TaskSpec task) {
        return Stream.concat(
                        task.getResources().getReservations().getGenericList().stream()
                                .map(one -> "reserves " + one.getDiscrete() + " " + one.getKind()),
                        task.getContainer().getDeviceRequestsList().stream()
                                .map(one -> "shares " + DeviceRequests.text(one)))
                .collect(Collectors.joining("; "));
    }

    private static Stacks stack(String keys) {
        return Stacks.service(
                keys.startsWith("[") ? "deploy: {resources: {reservations: {devices: " + keys + "}}}" : keys);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '\0', textBlock = """
        gpus: all                                                           => shares gpu=all
        gpus: [{driver: amd, count: 2}]                                     => reserves 2 amd.com/gpu
        [{capabilities: [gpu], count: 1}]                                   => reserves 1 */gpu
        [{capabilities: [gpu]}]                                             => shares gpu=all
        [{driver: nvidia, count: all, capabilities: [gpu, compute, utility]}] => shares nvidia.com/gpu=all
        [{driver: nvidia, device_ids: [0, '3'], capabilities: [gpu]}]       => shares nvidia.com/gpu=0; shares nvidia.com/gpu=3
        [{driver: cdi, device_ids: [a.com/tpu=x], capabilities: [tpu]}]     => shares a.com/tpu=x
        [{driver: a.com/fpga, count: '2'}]                                  => reserves 2 a.com/fpga
        devices: ['a.com/gpu=0:1', {source: a.com/b=c, target: a.com/b=c, permissions: rwm}] => shares a.com/gpu=0:1; shares a.com/b=c
        """)
    void aCountReservesAndEverythingElseShares(String keys, String meaning) {
        var stack = stack(keys);
        assertThat(meaning(stack.web().getTask())).isEqualTo(meaning);
        assertThat(Stacks.of(stack.config()).web()).isEqualTo(stack.web());
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '\0', textBlock = """
        gpus: some                                    => invalid count of devices some
        [{count: 0}]                                  => invalid count of devices 0
        [{count: 1, device_ids: ['0']}]               => cannot have both a count and IDs
        [{count: 1, options: {virtualization: false}}] => options of a device driver are not supported
        [{capabilities: [tpu]}]                       => unknown GPU capability "tpu"
        [{driver: intel}]                             => unknown device driver "intel"
        [{driver: cdi, count: 1}]                     => cdi needs IDs
        [{driver: cdi, device_ids: ['0']}]            => expected VENDOR/CLASS=NAME
        """)
    void aRequestThatCannotBeMetIsRefused(String keys, String problem) {
        assertThat(stack(keys).problems()).startsWith("f1.yml:1:").contains(problem);
    }

    @Test
    void removingTheGpusKeepsOnlyOtherDevices() {
        var task = stack("gpus: [{count: 1}], devices: [a.com/gpu=0, a.com/tpu=0]").web().getTask().toBuilder();

        DeviceRequests.removeGpus(task);

        assertThat(meaning(task.build())).isEqualTo("shares a.com/tpu=0");
    }

    @Test
    void aDeviceThatIsNeitherPathNorNameIsIgnoredWithAWarning() {
        assertThat(stack("devices: [gpu=0]").parsed().warnings())
                .singleElement()
                .asString()
                .contains("VENDOR/CLASS=NAME");
    }
}
