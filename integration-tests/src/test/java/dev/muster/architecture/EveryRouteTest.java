package dev.muster.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.muster.api.call.AddressCalls;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.ImageCalls;
import dev.muster.api.call.MigrationCalls;
import dev.muster.api.call.StackKeyCalls;
import dev.muster.api.call.StorageCalls;
import dev.muster.api.call.TrustCalls;
import dev.muster.http.Exchange;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpFailure;
import dev.muster.http.Route;
import dev.muster.http.Router;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.gate.Gate;
import dev.muster.rpc.Call;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tries every declared route as every kind of caller. The manual's table holds the roles of the API. */
class EveryRouteTest {
    private static final Set<String> READING =
            Set.of("StackHistory", "ServiceHistory", "ServiceLogs", "NodeInfo", "Version");

    /** A request that has nothing in it. */
    private static final Exchange REQUEST = (Exchange) Proxy.newProxyInstance(
            Exchange.class.getClassLoader(),
            new Class<?>[] {Exchange.class},
            (self, method, _) -> method.getReturnType() == Exchange.class
                    ? self
                    : method.getName().equals("caller")
                            ? HttpCaller.ROOT
                            : method.getName().equals("hashCode") ? (Object) 0 : (Object) true);

    static Stream<Route> routes() {
        return Stream.concat(DeclaredRoutes.ofApi().stream(), DeclaredRoutes.ofDashboard().stream());
    }

    static HttpCaller caller(UserRole role) {
        return new HttpCaller("ann", role, "192.0.2.1");
    }

    static int status(Route route, Gate.Callers callers) throws IOException {
        List<Route> reached = new ArrayList<>();
        try {
            new Gate(callers).let(route, REQUEST, _ -> reached.add(route));
        } catch (HttpFailure refusal) {
            assertThat(reached).isEmpty();
            return refusal.status();
        }
        assertThat(reached).containsExactly(route);
        return 200;
    }

    @ParameterizedTest
    @MethodSource("routes")
    void isOpenOnlyFromItsLeastRoleUpwards(Route route) throws IOException {
        assertThat(status(route, _ -> {
                    throw new HttpFailure(401, "unknown");
                }))
                .isEqualTo(401);
        for (UserRole role : UserRole.values()) {
            assertThat(status(route, _ -> caller(role)))
                    .as(role.word())
                    .isEqualTo(role.compareTo(route.rule().role()) >= 0 ? 200 : 403);
        }
    }

    /** Whatever the route of a front end lets through. */
    @Test
    @SuppressWarnings("unchecked") // No request is read.
    void eachControlCallHasARouteAndChecksItsRoleItself() throws ReflectiveOperationException {
        List<Route> declared = new ArrayList<>(DeclaredRoutes.declaredBy(ControlCalls.class));
        declared.addAll(DeclaredRoutes.declaredBy(StorageCalls.class));
        declared.addAll(DeclaredRoutes.declaredBy(ImageCalls.class));
        declared.addAll(DeclaredRoutes.declaredBy(TrustCalls.class));
        declared.addAll(DeclaredRoutes.declaredBy(AddressCalls.class));
        declared.addAll(DeclaredRoutes.declaredBy(StackKeyCalls.class));
        declared.addAll(DeclaredRoutes.declaredBy(MigrationCalls.class));
        assertThat(DeclaredRoutes.ofApi()).containsAll(declared);
        for (Route route : declared) {
            for (UserRole role : List.of(UserRole.values())
                    .subList(0, List.of(UserRole.values()).indexOf(route.rule().role()))) {
                var call = (Call<Message, Message>) route.call().orElseThrow();
                assertThatThrownBy(() -> new Calls(null, caller(role)).call(call, null))
                        .isInstanceOfSatisfying(
                                RpcFailure.class,
                                failure -> assertThat(failure.code()).isEqualTo(RpcCode.PERMISSION_DENIED));
            }
        }
    }

    private static Stream<String> namesFor(UserRole role, Stream<Route> routes) {
        return routes.filter(route -> route.rule().role() == role).map(Route::name);
    }

    @Test
    void viewersChangeNothingThroughTheApi() {
        assertThat(namesFor(UserRole.VIEWER, DeclaredRoutes.ofApi().stream())
                        .filter(name -> !name.matches("(GET|HEAD) .*"))
                        .map(name -> name.replaceFirst(".*/", "")))
                .allMatch(call -> call.startsWith("Get") || call.startsWith("List") || READING.contains(call));
    }

    @Test
    void noClassWithRoutesIsLeftOut() {
        assertThat(new ClassFileImporter()
                                .withImportOption(new ImportOption.DoNotIncludeTests())
                                .importPackages("dev.muster.docker", "dev.muster.manager.control.gate")
                                .stream()
                                .filter(type -> type.tryGetMethod("addTo", Router.class)
                                        .filter(method -> Modifier.isPublic(
                                                method.reflect().getModifiers()))
                                        .isPresent())
                                .map(type -> type.getSimpleName()))
                .containsExactlyInAnyOrderElementsOf(DeclaredRoutes.CLASSES.stream()
                        .map(Class::getSimpleName)
                        .toList());
    }
}
