package dev.muster.manager.service.placement;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.TextFormat;
import dev.muster.api.ContainerSpec;
import dev.muster.api.Privileges;
import dev.muster.api.TaskSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostReachTest {
    @Test
    void everyFieldOfATaskIsJudged() {
        for (var type : List.of(TaskSpec.getDescriptor(), ContainerSpec.getDescriptor(), Privileges.getDescriptor())) {
            assertThat(type.getFields().stream()
                            .map(FieldDescriptor::getName)
                            .filter(field ->
                                    !HostReach.HARMLESS.get(type.getName()).contains(field))
                            .filter(field ->
                                    !HostReach.BY_VALUE.get(type.getName()).contains(field))
                            .filter(field -> !HostReach.REACHING.containsKey(field)))
                    .as(
                            "new fields of %s: decide in HostReach whether they let an image reach its host",
                            type.getName())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            container { image: 'a' env: 'A=b' user: 'root' capability_drop: 'ALL' }   |
            container { mounts { type: VOLUME source: 'data' } mounts { type: TMPFS } } |
            container { privileges { no_new_privileges: true } }                      |
            container { sysctls { key: 'net.core.somaxconn' value: '1' } }            |
            networks { target: 'bridge' }                                             |
            networks { target: 'host000000000000000000000' }                          | is in the network of its host
            container { mounts { source: '/srv' read_only: true } }                   | mounts /srv of its host
            container { mounts { type: VOLUME source: 'v' volume { driver { options { key: 'device' value: '/' } } } } } | mounts the volume v, which specifies a device or a driver
            container { capability_add: 'NET_ADMIN' }                                 | has added capabilities
            container { privileged: true }                                            | is privileged
            container { devices { source: '/dev/fuse' } }                             | uses devices of its host
            container { privileges { seccomp: SECCOMP_UNCONFINED } }                  | does not have the default seccomp profile
            container { privileges { apparmor_disabled: true } }                      | runs without AppArmor
            container { sysctls { key: 'vm.swappiness' value: '1' } }                 | sets the sysctl vm.swappiness
            resources { reservations { generic { kind: 'gpu' discrete: 1 } } }        | reserves gpu, which may be a device
            """)
    void saysHowATaskReachesItsHost(String task, String reason) throws TextFormat.ParseException {
        assertThat(HostReach.of(TextFormat.parse(task, TaskSpec.class)).orElse(null))
                .isEqualTo(reason);
    }
}
