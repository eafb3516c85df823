package dev.muster.manager.consensus.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Properties;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RatisVersionTest {
    @ParameterizedTest
    @ValueSource(strings = {"ratis-common", "ratis-grpc", "ratis-server"})
    void theWorkAroundsWereCheckedAgainstThisVersion(String artifact) throws IOException {
        var pom = new Properties();
        try (var in = RaftServer.class.getResourceAsStream(
                "/META-INF/maven/org.apache.ratis/" + artifact + "/pom.properties")) {
            pom.load(in);
        }

        assertThat(pom.getProperty("version"))
                .as("Ratis has changed. For each class in raft/ratis, delete it if its fault is fixed, else check the"
                        + " internals that it uses. Then change the version here and in the descriptions")
                .isEqualTo("3.3.0");
    }
}
