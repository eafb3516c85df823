package dev.muster.manager.consensus.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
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

    /** All classes of the package, except its exception. */
    static List<Path> workArounds() throws IOException {
        try (var files = Files.list(
                Path.of("src/main/java", RatisExit.class.getPackageName().replace('.', '/')))) {
            return files.filter(
                            file -> !file.endsWith("package-info.java") && !file.endsWith("DamagedLogException.java"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("workArounds")
    void eachWorkAroundNamesItsFaultWhenItCanGoAndTestsThatExist(Path source) throws IOException {
        var text = Files.readString(source);
        assertThat(text).contains("<p>Fault of Ratis", "<p>It can go when ");
        var paragraph = text.substring(text.indexOf("<p>It can go when "));
        var named = Pattern.compile("\\{@code (\\w+Test)(?:\\.(\\w+))?}")
                .matcher(paragraph.substring(0, paragraph.indexOf("*/")))
                .results()
                .toList();
        assertThat(named).isNotEmpty().allSatisfy(name -> {
            try (var own = Files.walk(Path.of("src/test/java"));
                    var daemons = Files.walk(Path.of("../../deploy/node/src/test/java"))) {
                assertThat(Stream.concat(own, daemons).filter(file -> file.endsWith(name.group(1) + ".java")))
                        .as(name.group())
                        .singleElement(InstanceOfAssertFactories.PATH)
                        .content()
                        .contains(name.group(2) == null ? "@Test" : "void " + name.group(2) + "(");
            }
        });
    }
}
