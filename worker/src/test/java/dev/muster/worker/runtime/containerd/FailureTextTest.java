package dev.muster.worker.runtime.containerd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FailureTextTest {
    private static final String ID = "19911317c97e0b1c2d3e4f5061728394a5b6c7d8e9f00112233445566778899a";

    @Test
    void theReasonComesFirstThenWhatCouldNotBeDoneInShort() {
        assertThat(FailureText.of("create container " + ID, "no room for " + ID + ": unknown"))
                .isEqualTo("no room for 19911317c97e: cannot create container 19911317c97e");
        assertThat(FailureText.reason("blob sha256:" + ID + " is gone"))
                .as("a digest is needed whole")
                .isEqualTo("blob sha256:" + ID + " is gone");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "open executable: Permission denied",
                "open executable: Operation not permitted",
                "the path `/a$1` exists but it is not executable: Operation not permitted",
                "the path `/a$1` is not a regular file: Operation not permitted",
                "exec: \"/a$1\": permission denied"
            })
    void everyRuntimeNamesTheCommandThatIsNotExecutable(String words) {
        assertThat(FailureText.explained(
                        "start", FailureText.naming("/a$1", "crun create failed: " + words + ": unknown")))
                .isEqualTo(Explained.of(
                        Code.COMMAND_NOT_EXECUTABLE, "/a$1", "exec: \"/a$1\": permission denied: cannot start"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "slep": executable file not found in $PATH: unknown | `slep` not found in $PATH
        failed to create shim task: OCI runtime create failed: /data/crun-runtime.sh did not terminate successfully: exit status 1: executable file `slep` not found in $PATH: No such file or directory: unknown | `slep` not found in $PATH
        OCI runtime exec failed: exec failed: unable to start container process: exec: "/bin/sh": stat /bin/sh: no such file or directory: unknown | `/bin/sh` is not in the image
        OCI runtime exec failed: crun did not terminate successfully: exit status 255: executable file `/bin/sh` not found in $PATH: No such file or directory: unknown | `/bin/sh` is not in the image
        OCI runtime create failed: runc create failed: unable to start container process: exec: "/run.sh": permission denied: unknown | exec: "/run.sh": permission denied
        snapshot a does not exist: not found | snapshot a does not exist: not found
        """)
    void leavesOutThePrefixesOfIntermediateLayers(String words, String reason) {
        assertThat(FailureText.reason(words)).isEqualTo(reason);
    }
}
