package dev.muster.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The sign-in page and the second factor in a browser. The steps are in {@code sign-in.test.js}. */
@OnCluster(managers = 1, images = false)
@Order(136)
@Tag("group.dashboard")
class SignInIT {
    private final TestCluster cluster;

    SignInIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    @TestFactory
    @Order(1)
    List<DynamicTest> usersSignInWithASecondFactor() {
        return new ConsoleWorld(cluster).runAlone("sign-in.test.js");
    }

    @Test
    @Order(2)
    void theCommandLineShowsAndResetsIt() {
        String list = "muster user ls --format '{{.Name}}={{.SecondFactor}}'";
        assertThat(cluster.type(1, "muster user factor").ok()).contains("required");
        assertThat(cluster.type(1, list).ok()).contains("bob=yes");
        assertThat(cluster.type(1, "muster user reset-factor bob").ok()).contains("bob");
        assertThat(cluster.type(1, list).ok()).contains("bob=no");
    }
}
