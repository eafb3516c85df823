package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.CondaPackage;
import dev.muster.releases.Outside;

/** A commit of the shop arrives through its repository, and the whole deploy is then taken back. */
record FollowedStack(Life life, Outside outside) {
    /** Returns the number of the deploy that was in force before. */
    String follow(int version) {
        var before = history("Number");
        var commit = outside.commit(encrypt(version) ? Service.STACK : Service.stackFile(version));
        life.type("muster stack follow --git " + outside.repositoryUrl() + " -c stack.yml shop")
                .ok();
        assertThat(history("Commit")).as("the commit of the newest deploy").startsWith(commit);
        return before;
    }

    /** Puts the version into an encrypted .env, if sops is installed. The leader opens it, whoever was asked for the key. */
    private boolean encrypt(int version) {
        var sops = CondaPackage.find("go-sops", "bin/sops");
        if (sops.isEmpty()) {
            return false;
        }
        var key =
                life.cluster.type(life.model.manager(), "muster stack key shop").ok();
        outside.addEncryptedDotEnv(sops.get(), "VERSION=" + version, key);
        return true;
    }

    void awaitSuccess() {
        life.await(() -> assertThat(history("Result"))
                .as("the result of the newest deploy")
                .isEqualTo("succeeded"));
    }

    private String history(String field) {
        return life.cluster
                .type(life.model.manager(), "muster stack history --format '{{." + field + "}}' shop")
                .lines()
                .getFirst();
    }

    /** Says first that the next commit would undo the rollback. */
    void planAndUnfollow(String deploy) {
        assertThat(life.type("muster stack rollback --dry-run --to " + deploy + " shop 2>&1")
                        .ok())
                .contains("~ service shop_app", "muster stack unfollow shop");
        life.type("muster stack unfollow shop").ok();
    }
}
