package dev.muster.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Knowledge of versions stays in the gate and in the conversions. This reads the sources, because the compiler replaces
 * the levels' names with their numbers.
 */
class UpgradeRulesTest {
    private static final List<Path> SOURCES = SourceTree.files().stream()
            .filter(file -> file.toString().contains("/src/main/"))
            .filter(file -> !file.getParent().endsWith("upgrade"))
            .toList();

    private static List<String> classesWith(String pattern) {
        var wanted = Pattern.compile(pattern);
        return SOURCES.stream()
                .filter(file -> wanted.matcher(SourceTree.lines(file)).find())
                .map(file -> file.getFileName().toString().replace(".java", ""))
                .toList();
    }

    @Test
    void onlyTheGateAndTheCommandsCheckKnowEarlierLevels() {
        assertThat(classesWith("FeatureLevel\\.(PREVIOUS|V\\d|DEV)|import static .*FeatureLevel"))
                .containsExactlyInAnyOrder("UpgradeGate", "DaemonVersion", "UpgradePlan");
    }

    @Test
    void otherCodeOnlyStoresOrShowsALevel() {
        var deciding = List.of("UpgradeGate", "UpgradePlan", "TransitionRules");
        var passingOn = List.of(
                "ClusterState",
                "ManagerFactory",
                "NewCluster",
                "LeaderWork",
                "ManagerLevels",
                "BackupFile",
                "SnapshotFile");
        var showing = List.of("Status", "StatusCommand", "SettingsView");

        assertThat(classesWith("(\\.|::| )(getF|f)eatureLevel\\(|::(getF|f)eatureLevel\\b|getConvertedLevel"))
                .filteredOn(name -> !passingOn.contains(name) && !showing.contains(name))
                .containsExactlyInAnyOrderElementsOf(deciding);
    }

    @Test
    void featuresDoNotAskTheGate() {
        assertThat(classesWith("UpgradeGate\\.(isCurrent|isTooOld|isConverted|nodesBehind)"))
                .containsExactly("UpgradeHealth");
    }

    @Test
    void nothingFallsBackForAnOlderDaemon() {
        assertThat(classesWith("(?i)runs an (earlier|older) version|class Legacy|equals\\(\"unimplemented\"\\)"))
                .isEmpty();
    }
}
