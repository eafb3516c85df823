package dev.muster.worker.volume;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.UnknownHostException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MountOptionsTest {
    /** Each host's address is its name with an "@" before it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        cifs | //nas/share      | username=u,vers=3.0 | username=u,vers=3.0,addr=@nas
        cifs | \\\\nas\\share     | ro                  | addr=@nas
        smb3 | //10.0.0.9/a/b   | ip=nas.lan,uid=5    | addr=@nas.lan,uid=5
        cifs | //nas/share      | password=a,,ro,,,ro | password=a,,ro,,,addr=@nas
        cifs | //nas/share      | pass=a,,ip=b,rslave | pass=a,,ip=b,addr=@nas
        nfs  | :/export         | addr=nas,nolock     | addr=@nas,nolock
        nfs4 | nas:/export      | nolock              | nolock,addr=@nas
        nfs  | [fd00::1]:/x     | nolock              | nolock,addr=@[fd00::1]
        tmpfs| //tmp/fs         | size=5m,addr=x      | size=5m,addr=x
        """)
    void theKernelGetsTheServersAddress(String type, String device, String options, String expected)
            throws UnknownHostException {
        var mount = MountOptions.of(Map.of("type", type, "device", device, "o", options))
                .orElseThrow();

        assertThat(mount.kernelOptions(host -> "@" + host)).isEqualTo(expected);
    }

    @Test
    void messagesShowNoPassword() {
        assertThat(MountOptions.withoutPasswords(Map.of("o", "user=ann,password=a,,b,ro")))
                .isEqualTo(Map.of("o", "user=ann,password=***,ro"));
    }
}
