package dev.muster.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.http.Route;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tries every route of the dashboard as every role, against the least roles that are written down here. */
class DashboardRolesTest {
    /** A line has a role and routes. A page is its address, an action its name, and another route METHOD:PATTERN. */
    private static final String LEAST_ROLES = """
        viewer / /{page...} /health GET:/search
        viewer /logs GET:/lines POST:/lines
        viewer POST:/logout

        viewer /services /create /services/{name...}/change /services/{name...}/settings
        viewer /services/{name...}/tasks /services/{name...}/logs /services/{name...}/releases
        responder scale restart restart-services rollback pause resume stop start stop-services start-services
        responder run-job rebalance plan-restart plan-rollback dismiss
        responder plan-scale plan-restart-services plan-stop-services plan-start-services
        deployer image plan-change change promote-service
        operator plan-service create-service reveal spread remove-service remove-services plan-remove-services

        operator POST:/terminal/{task} GET:/terminal/{task}

        viewer /tasks GET:/task/{task}/health GET:/task/{task}/last-line
        responder replace-task
        operator GET:/task/{task}/file GET:/task/{task}/download

        viewer /stacks /deploy /stacks/{name...}/deploy
        operator preview deploy remove-stack plan-stack-rollback roll-back-stack show-stack-key
        viewer /recipes
        operator plan-recipe deploy-recipe
        operator plan-follow follow-stack check-repository show-webhook unfollow-stack

        viewer /registries /images
        operator set-registry-login remove-registry-login unshare-image
        admin set-trust-rule remove-trust-rule create-address remove-address

        viewer /nodes /volumes GET:/contents/{node} GET:/contents/{node}/networks
        viewer /volumes/{name...}/settings GET:/times
        operator plan-volume-settings volume-settings
        operator volume-size remove-volume check-volume plan-prune prune-node
        operator backup-volume restore-volume move-volume promote-volume adopt-volume forget-volume cancel-operation
        admin availability node-label node-setting node-unlabel node-role remove-node

        viewer /routes /networks /secrets /configs
        operator create-network remove-network
        operator create-secret replace-secret remove-secret create-config replace-config remove-config

        viewer /settings
        admin join-commands rotate-token rotate-root settings certificates route-settings
        admin email-receiver receivers
        admin notifications heartbeat-url test-notification set-backup-target remove-backup-target back-up-state

        admin /users /audit add-user invite user-role sign-out remove-user
        admin end-session revoke-client reset-second-factor require-second-factor optional-second-factor
        viewer /account own-password end-own-session
        viewer offer-second-factor own-second-factor turn-off-second-factor
        """;

    private static String name(Route route) {
        return route.name()
                .replaceFirst("^GET /view(/.*?)(/[{]name[.]{3}})?$", "$1")
                .replaceFirst("^POST /do/", "")
                .replace(' ', ':');
    }

    private static Map<String, UserRole> written() {
        var roles = new TreeMap<String, UserRole>();
        LEAST_ROLES.lines().map(line -> List.of(line.split(" +", -1))).forEach(words -> {
            for (String route : words.subList(1, words.size())) {
                assertThat(roles.put(route, UserRole.of(words.getFirst()).orElseThrow()))
                        .as("%s is listed twice", route)
                        .isNull();
            }
        });
        return roles;
    }

    @Test
    void eachRouteIsOpenFromTheRoleThatIsWrittenDown() throws IOException {
        var written = written();
        var wrong = new ArrayList<String>();
        for (Route route : DeclaredRoutes.ofDashboard()) {
            UserRole least = written.get(name(route));
            if (least == null) {
                wrong.add("if this is the least role that may use it, add to LEAST_ROLES: "
                        + route.rule().role().word() + " " + name(route));
                continue;
            }
            for (UserRole role : UserRole.values()) {
                int status = EveryRouteTest.status(route, _ -> EveryRouteTest.caller(role));
                if (status != (role.includes(least) ? 200 : 403)) {
                    wrong.add(name(route) + " is listed for " + least.word() + ", but answers " + role.word() + " with "
                            + status);
                }
            }
        }
        assertThat(wrong.stream().distinct()).isEmpty();
    }

    @Test
    void everyRouteThatIsWrittenDownExists() {
        assertThat(DeclaredRoutes.ofDashboard().stream().map(DashboardRolesTest::name))
                .containsAll(written().keySet());
    }
}
