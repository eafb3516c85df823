package dev.muster.dashboard;

import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * An operator takes an empty cluster into production by the browser alone. The
 * steps are in {@code console.test.js}.
 */
@OnCluster(managers = 1, workers = 1)
@Order(131)
@Tag("group.dashboard")
class ConsoleIT {
    private final TestCluster cluster;

    ConsoleIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    @TestFactory
    @Order(1)
    List<DynamicTest> anOperatorRunsTheGuidesStackWithoutATerminal() {
        return new ConsoleWorld(cluster).run("console.test.js");
    }
}
