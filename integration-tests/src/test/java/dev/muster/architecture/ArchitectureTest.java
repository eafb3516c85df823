package dev.muster.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.conditions.ArchConditions;
import dev.muster.api.ReplicatedJobMode;
import dev.muster.api.ReplicatedMode;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.LeaderJob;
import dev.muster.manager.loop.LeaderTerm;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which packages may depend on which, as the modules' package descriptions say. */
class ArchitectureTest {
    private static JavaClasses classes;

    @BeforeAll
    static void read() {
        classes = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("dev.muster");
    }

    /** Otherwise each full garbage collection would stop the later tests of this JVM for seconds. */
    @AfterAll
    static void freeMemory() {
        classes = null;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dev.muster.api",
                "dev.muster.pki",
                "dev.muster.http",
                "dev.muster.rpc",
                "dev.muster.stack",
                "dev.muster.net",
                "dev.muster.manager.state",
                "dev.muster.manager.consensus.raft",
                "dev.muster.manager.assembly",
                "dev.muster.manager.assembly.recovery",
                "dev.muster.manager.loop",
                "dev.muster.manager.orchestrator",
                "dev.muster.manager.allocator",
                "dev.muster.manager.scheduler",
                "dev.muster.manager.node.dispatcher",
                "dev.muster.manager.control",
                "dev.muster.manager.security.ca",
                "dev.muster.manager.node.logs",
                "dev.muster.manager.control.gate",
                "dev.muster.manager.dashboard",
                "dev.muster.docker.cluster",
                "dev.muster.worker.agent",
                "dev.muster.worker.runtime",
                "dev.muster.worker.image",
                "dev.muster.node",
                "dev.muster.cli"
            })
    void theRulesBelowSpeakOfPackagesThatExist(String name) {
        assertThat(classes.stream().anyMatch(c -> (c.getPackageName() + ".").startsWith(name + ".")))
                .as("classes below " + name)
                .isTrue();
    }

    private static void forbid(String from, String... to) {
        noClasses()
                .that()
                .resideInAPackage(from)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(to)
                .check(classes);
    }

    @Test
    void managerAndWorkerNeverSeeEachOther() {
        forbid(
                "dev.muster.manager..",
                "dev.muster.worker..",
                "dev.muster.net..",
                "dev.muster.node..",
                "dev.muster.cli..");
        forbid(
                "dev.muster.worker..",
                "dev.muster.manager..",
                "dev.muster.stack..",
                "dev.muster.node..",
                "dev.muster.cli..");
    }

    @Test
    void onlyTheDaemonSeesTheFrontEnds() {
        for (String frontEnd : List.of("dev.muster.docker..", "dev.muster.manager.dashboard..")) {
            noClasses()
                    .that()
                    .resideOutsideOfPackages(frontEnd, "dev.muster.node..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage(frontEnd)
                    .check(classes);
        }
    }

    /** A method of the control API that takes a request is a call. */
    @Test
    void frontEndsMakeCallsOnlyThroughTheGate() {
        var call = DescribedPredicate.<JavaAccess<?>>describe(
                "a call of the control API",
                access -> access.getTargetOwner()
                                .getPackageName()
                                .matches("dev[.]muster[.]manager[.]control[.](?!gate).*")
                        && access.getTarget() instanceof AccessTarget.CodeUnitAccessTarget method
                        && method.getRawParameterTypes().stream()
                                .limit(1)
                                .anyMatch(type -> type.getName().matches("dev[.]muster[.]api[.].*Request")));
        noClasses()
                .that()
                .resideInAnyPackage("dev.muster.docker..", "dev.muster.manager.dashboard..")
                .should()
                .accessTargetWhere(call)
                .check(classes);
    }

    /**
     * A state reaches the dashboard only through {@code Views}. The exceptions show none: they identify callers, and
     * count failures, of which {@code PageCache} keeps those of the view's services.
     */
    @Test
    void theDashboardReadsTheClusterOnlyThroughTheGate() {
        String dashboard = "dev.muster.manager.dashboard";
        noClasses()
                .that()
                .resideInAPackage(dashboard + "..")
                .and()
                .haveNameNotMatching(".*[.](FailureWatch|Dashboard|LoginRoutes)")
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        "a source of the state, its usage or its logs",
                        access ->
                                access.getTargetOwner().getName().matches(".*[.](ClusterStates|ClusterUsage|Control)")))
                .check(classes);
        noFields()
                .that()
                .areDeclaredInClassesThat()
                .resideInAPackage(dashboard + "..")
                .and()
                .areDeclaredInClassesThat()
                .haveNameNotMatching(".*[.](FailureWatch|Sessions|PageModel)")
                .should(ArchConditions.be(DescribedPredicate.<JavaField>describe(
                        "a state or a source of one",
                        field -> field.getType().getName().matches(".*[.](ClusterStates?|ClusterUsage)([>,].*)?"))))
                .check(classes);
    }

    @Test
    void librariesSeeOnlyProto() {
        String[] outside = {"dev.muster.manager..", "dev.muster.worker..", "dev.muster.node..", "dev.muster.cli.."};
        forbid("dev.muster.net..", outside);
        forbid("dev.muster.net..", "dev.muster.stack..");
        forbid("dev.muster.stack..", outside);
        forbid("dev.muster.stack..", "dev.muster.net..");
        for (String proto : List.of(
                "dev.muster.host..",
                "dev.muster.api..",
                "dev.muster.pki..",
                "dev.muster.http..",
                "dev.muster.rpc..",
                "dev.muster.metrics..",
                "dev.muster.blob..",
                "dev.muster.containerd..")) {
            forbid(proto, outside);
            forbid(proto, "dev.muster.net..", "dev.muster.stack..");
        }
    }

    @Test
    void theCommandLineCarriesNeitherGrpcNorNetty() {
        forbid(
                "dev.muster.cli..",
                "io.grpc..",
                "io.netty..",
                "org.bouncycastle..",
                "org.apache.hc..",
                "io.micrometer..",
                "dev.muster.pki..",
                "dev.muster.metrics..",
                "dev.muster.http..");
        forbid(
                "dev.muster.cli..",
                "dev.muster.manager..",
                "dev.muster.worker..",
                "dev.muster.net..",
                "dev.muster.node..");
    }

    @Test
    void theHttpServerKnowsNothingOfClusters() {
        forbid("dev.muster.http..", "dev.muster.api..", "dev.muster.pki..", "io.grpc..");
        forbid("dev.muster.rpc..", "dev.muster.api..", "dev.muster.http..", "io.netty..", "io.grpc..");
    }

    @Test
    void stateIsBelowEverythingInTheManager() {
        noClasses()
                .that()
                .resideInAPackage("dev.muster.manager.state..")
                .should()
                .dependOnClassesThat(resideInAPackage("dev.muster.manager..")
                        .and(resideOutsideOfPackages("dev.muster.manager.state..", "dev.muster.manager.text..")))
                .check(classes);
    }

    /** A loop is a {@link ControlLoop}, a {@link LeaderJob}, or a class that works during a {@link LeaderTerm}. */
    @Test
    void loopsMeetOnlyInTheState() {
        var loops = classes.stream()
                .filter(type -> type.isAssignableTo(ControlLoop.class)
                        || type.isAssignableTo(LeaderJob.class)
                        || type.getDirectDependenciesFromSelf().stream()
                                .anyMatch(use -> use.getTargetClass().isEquivalentTo(LeaderTerm.class)))
                .map(JavaClass::getPackageName)
                .filter(name -> !name.matches("dev[.]muster[.]manager[.](loop|assembly)"))
                .collect(Collectors.toSet());

        assertThat(loops)
                .contains(
                        "dev.muster.manager.scheduler",
                        "dev.muster.manager.node.dispatcher",
                        "dev.muster.manager.control.loop");
        var crossings = classes.stream()
                // The assembly and the orchestrators' own package list the loops, and the daemon serves the metrics.
                .filter(type ->
                        !type.getPackageName().matches("dev[.]muster[.](manager[.](assembly.*|orchestrator)|node.*)"))
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> {
                    var from = use.getOriginClass().getPackageName();
                    var to = use.getTargetClass().getPackageName();
                    var control = "dev.muster.manager.control";
                    return (loops.contains(to) && !to.equals(from))
                            || (loops.contains(from) && to.startsWith(control) && !from.startsWith(control));
                });
        assertThat(crossings).isEmpty();
    }

    @Test
    void onlyWhatPutsAManagerTogetherSeesAllOfIt() {
        noClasses()
                .that()
                .resideInAPackage("dev.muster.manager..")
                .and()
                .resideOutsideOfPackage("dev.muster.manager.assembly..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("dev.muster.manager.assembly..")
                .check(classes);
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        "dev.muster.manager", "dev.muster.manager.assembly..", "dev.muster.manager.consensus.raft..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("dev.muster.manager.consensus.raft..", "org.apache.ratis..")
                .check(classes);
    }

    /** The HTTP server and the calls cannot see {@code LetterCase}, and change the case of their own constants only. */
    @Test
    void theCaseOfTextsIsChangedInLinearTime() {
        var change = use("java.lang.String.to(Lower|Upper)Case[(]java.util.Locale[)]");
        onlyIn(change.as("a change of case without LetterCase"), "dev.muster.http..", "dev.muster.rpc..");
    }

    /** Java is going to refuse that for final fields (JEP 500). */
    @Test
    void noFieldIsWrittenByReflection() {
        var write = use("java.lang.reflect.Field.set(?!Accessible).*");
        noClasses().should().accessTargetWhere(write).check(classes);
    }

    @Test
    void theWorkAroundsForRatisDoNotSeeTheRestOfRaft() {
        forbid("dev.muster.manager.consensus.raft.*..", "dev.muster.manager.consensus.raft");
    }

    @Test
    void theObjectModelNeedsNoTransport() {
        for (String part : List.of("dev.muster.rpc..", "dev.muster.stack..", "dev.muster.net..")) {
            forbid(part, "io.grpc..", "io.netty..", "dev.muster.http..", "dev.muster.pki..");
        }
    }

    @Test
    void packagesHaveNoCycles() {
        for (String module : List.of(
                "manager",
                "worker",
                "worker.image",
                "net",
                "stack",
                "cli",
                "docker",
                "node",
                "manager.control",
                "manager.dashboard.view")) {
            slices().matching("dev.muster." + module + ".(*)..")
                    .should()
                    .beFreeOfCycles()
                    .allowEmptyShould(true)
                    .check(classes);
        }
    }

    @Test
    void nativeCodeStaysBehindItsBoundaries() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        "dev.muster.net.link..",
                        "dev.muster.net.lb..",
                        "dev.muster.worker.mount..",
                        "dev.muster.worker.runtime.seccomp..")
                .and()
                .doNotHaveFullyQualifiedName("dev.muster.worker.runtime.containerd.NamedPipe")
                .and()
                .doNotHaveFullyQualifiedName("dev.muster.worker.storage.BlockingSocket")
                .and()
                .doNotHaveFullyQualifiedName("dev.muster.host.ThreadPriority")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("java.lang.foreign..")
                .check(classes);
    }

    /** The generated getters answer 0 for a count that was left out. */
    @Test
    void onlyOneClassReadsTheCountsOfASpec() {
        noClasses()
                .that()
                .resideOutsideOfPackages("dev.muster.api", "dev.muster.api.service")
                .should()
                .callMethod(ReplicatedMode.class, "getReplicas")
                .orShould()
                .callMethod(ReplicatedJobMode.class, "getMaxConcurrent")
                .orShould()
                .callMethod(ReplicatedJobMode.class, "getTotalCompletions")
                .because("Replicas knows their defaults")
                .check(classes);
    }

    private static void onlyIn(DescribedPredicate<JavaAccess<?>> use, String... packages) {
        noClasses()
                .that()
                .resideOutsideOfPackages(packages)
                .should()
                .accessTargetWhere(use)
                .check(classes);
    }

    private static DescribedPredicate<JavaAccess<?>> use(String member) {
        return DescribedPredicate.describe(
                member, access -> access.getTarget().getFullName().matches(member));
    }

    /** The command's programs share the user's terminal and process group, also on other systems than Linux. */
    @Test
    void theDaemonStartsProgramsInOneWay() {
        onlyIn(use("java.lang.(ProcessBuilder[.].*|Runtime.exec.*)"), "dev.muster.host", "dev.muster.cli..");
    }

    @Test
    void filesAreReplacedInOneWay() {
        onlyIn(use("java.nio.file.StandardCopyOption.ATOMIC_MOVE"), "dev.muster.host");
    }

    @Test
    void requestsLeaveTheClusterInOneWay() {
        onlyIn(use("java.net.(http.HttpClient.(new|send)|URL.open|ProxySelector.).*"), "dev.muster.dial");
    }
}
