package dev.muster.api.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ConfigReference;
import dev.muster.api.ContainerSpec;
import dev.muster.api.Device;
import dev.muster.api.Driver;
import dev.muster.api.FileTarget;
import dev.muster.api.HealthConfig;
import dev.muster.api.Mount;
import dev.muster.api.SecretReference;
import dev.muster.api.TmpfsOptions;
import dev.muster.api.Ulimit;
import dev.muster.api.VolumeOptions;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ContainerRulesTest {
    private static Arguments bad(String problem, Consumer<ContainerSpec.Builder> change) {
        return Arguments.of(problem, change);
    }

    private static Mount.Builder mount(Mount.Type type, String source) {
        return Mount.newBuilder().setType(type).setSource(source).setTarget("/data");
    }

    private static Mount.Builder tmpfs(String option) {
        return mount(Mount.Type.TMPFS, "").setTmpfs(TmpfsOptions.newBuilder().addOptions(option));
    }

    private static SecretReference.Builder secret(FileTarget.Builder file) {
        return SecretReference.newBuilder().setSecretName("key").setFile(file);
    }

    private static FileTarget.Builder file(String name) {
        return FileTarget.newBuilder().setName(name);
    }

    static Stream<Arguments> impossible() {
        return Stream.of(
                bad("invalid signal: NOSUCH", c -> c.setStopSignal("NOSUCH")),
                bad("invalid environment variable '=1'", c -> c.addEnv("=1")),
                bad("invalid label '=1'", c -> c.putLabels("", "1")),
                bad("the working directory 'srv' is invalid", c -> c.setDir("srv")),
                bad("invalid value 2000, range for oom score", c -> c.setOomScoreAdj(2000)),
                bad("must have 1 to 64 characters", c -> c.setHostname("h".repeat(65))),
                bad("invalid user \"99999999999\"", c -> c.setUser("99999999999")),
                bad("invalid group \"b:c\"", c -> c.setUser("a:b:c")),
                bad("invalid group \"4294967296\"", c -> c.addGroups("4294967296")),
                bad(
                        "invalid device, must be an absolute path on the host: \"sda\"",
                        c -> c.addDevices(Device.newBuilder().setSource("sda"))),
                bad(
                        "invalid permissions of device /dev/sda: \"rr\"",
                        c -> c.addDevices(
                                Device.newBuilder().setSource("/dev/sda").setPermissions("rr"))),
                bad("unknown capability 'FLY'", c -> c.addCapabilityAdd("FLY")),
                bad("unknown capability 'CAP_FLY'", c -> c.addCapabilityDrop("CAP_FLY")),
                bad(
                        "invalid ulimit type: files",
                        c -> c.addUlimits(Ulimit.newBuilder().setName("files"))),
                bad(
                        "soft limit must be less than or equal to hard limit: 20 > 10",
                        c -> c.addUlimits(Ulimit.newBuilder()
                                .setName("nofile")
                                .setSoft(20)
                                .setHard(10))),
                bad(
                        "soft limit must be less than or equal to hard limit: -1 > 10",
                        c -> c.addUlimits(Ulimit.newBuilder()
                                .setName("nofile")
                                .setSoft(-1)
                                .setHard(10))),
                bad("sysctl 'vm.swappiness' is not allowed", c -> c.putSysctls("vm.swappiness", "0")),
                bad("sysctl 'vm/swappiness' is not allowed", c -> c.putSysctls("vm/swappiness", "0")),
                bad("sysctl 'net/../vm/swappiness' is malformed", c -> c.putSysctls("net/../vm/swappiness", "0")),
                bad("sysctl 'net.ipv4/../../vm' is malformed", c -> c.putSysctls("net.ipv4/../../vm", "0")),
                bad("use hostname instead", c -> c.putSysctls("kernel.hostname", "web")),
                bad("\"/abs\" includes invalid characters", c -> c.addMounts(mount(Mount.Type.VOLUME, "/abs"))),
                bad("volume name is too short", c -> c.addMounts(mount(Mount.Type.VOLUME, "v"))),
                bad(
                        "invalid option: \"speed\"",
                        c -> c.addMounts(mount(Mount.Type.VOLUME, "v")
                                .setSource("vol")
                                .setVolume(VolumeOptions.newBuilder()
                                        .setDriver(Driver.newBuilder().putOptions("speed", "1g"))))),
                bad(
                        "subpath ../other points outside volume vol",
                        c -> c.addMounts(mount(Mount.Type.VOLUME, "vol")
                                .setVolume(VolumeOptions.newBuilder().setSubpath("../other")))),
                bad("invalid option of tmpfs /data: \"sise=1m\"", c -> c.addMounts(tmpfs("sise=1m"))),
                bad("invalid option of tmpfs /data: \"mode=rwx\"", c -> c.addMounts(tmpfs("mode=rwx"))),
                bad(
                        "duplicate mount point: /data/",
                        c -> c.addMounts(mount(Mount.Type.VOLUME, "one"))
                                .addMounts(mount(Mount.Type.VOLUME, "two").setTarget("/data/"))),
                bad(
                        "CMD has no command",
                        c -> c.setHealthcheck(HealthConfig.newBuilder().addTest("CMD"))),
                bad(
                        "uid \"www-data\" of secret key must be a number",
                        c -> c.addSecrets(secret(file("key").setUid("www-data")))),
                bad(
                        "mode 100000 of secret key is not a valid file mode",
                        c -> c.addSecrets(secret(file("key").setMode(0100000)))),
                bad(
                        "both have the target /run/secrets/key",
                        c -> c.addSecrets(secret(file("key")))
                                .addConfigs(ConfigReference.newBuilder().setFile(file("/run/secrets/key")))));
    }

    @ParameterizedTest
    @MethodSource("impossible")
    void saysWhatNoNodeCouldRun(String problem, Consumer<ContainerSpec.Builder> change) {
        var spec = ContainerSpec.newBuilder();
        change.accept(spec);
        assertThat(ContainerRules.problem(spec.build())).get().asString().contains(problem);
    }

    @Test
    void acceptsSpecsThatNodesCanRun() {
        var spec = ContainerSpec.newBuilder()
                .setStopSignal("SIGQUIT")
                .addEnv("A=1")
                .addEnv("TAKEN_AWAY")
                .setDir("/srv")
                .setUser("www-data:33")
                .addGroups("audio")
                .setHostname("web-1")
                .addCapabilityAdd("net_admin")
                .addCapabilityDrop("ALL")
                .addUlimits(Ulimit.newBuilder().setName("nofile").setSoft(1024).setHard(-1))
                .addUlimits(Ulimit.newBuilder().setName("memlock").setSoft(-1).setHard(-1))
                .addUlimits(Ulimit.newBuilder().setName("core").setSoft(-1))
                .putSysctls("net.core.somaxconn", "1024")
                .putSysctls("net/ipv4/ip_forward", "1")
                .putSysctls("kernel.domainname", "example.com")
                .addMounts(mount(Mount.Type.VOLUME, "data.v-1"))
                .addMounts(mount(Mount.Type.VOLUME, "").setTarget("/anonymous"))
                .addMounts(tmpfs("noexec").setTarget("/run"))
                .addMounts(tmpfs("size=50%").setTarget("/tmp"))
                .setHealthcheck(HealthConfig.newBuilder().addTest("CMD").addTest("true"))
                .addSecrets(secret(file("key").setUid("0").setMode(0400)))
                .addConfigs(ConfigReference.newBuilder().setFile(file("/etc/app.conf")));
        assertThat(ContainerRules.problem(spec.build())).isEmpty();
        assertThat(ContainerRules.problem(ContainerSpec.getDefaultInstance())).isEmpty();
    }
}
