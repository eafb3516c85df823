package dev.muster.manager.control.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.Actor;
import dev.muster.api.BackupTarget;
import dev.muster.api.CreateSecretRequest;
import dev.muster.api.GetBackupTargetRequest;
import dev.muster.api.GetClusterRequest;
import dev.muster.api.RemoveBackupTargetRequest;
import dev.muster.api.Repository;
import dev.muster.api.SetBackupTargetRequest;
import dev.muster.api.SetBackupTargetResponse;
import dev.muster.api.TargetPasswords;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.image.registry.Signatures;
import dev.muster.manager.state.write.CurrentActor;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackupTargetsTest {
    private final ControlFixture cluster = new ControlFixture();

    /** Passwords by address. */
    private final Map<String, String> created = new TreeMap<>();

    private final Repositories repositories = new Repositories() {
        @Override
        public Found open(Repository repository) {
            var password = created.get(repository.getAddress());
            if (password == null) {
                return Found.NOTHING;
            }
            return password.equals(repository.getPassword()) ? Found.OPENED : Found.WRONG_PASSWORD;
        }

        @Override
        public void create(Repository repository) {
            created.put(repository.getAddress(), repository.getPassword());
        }
    };

    private BackupTargets targets(ControlFixture of) {
        return new BackupTargets(
                new Transactions(of.log, of.log.states(), Signatures.NONE, () -> of.now),
                repositories,
                () -> of.now,
                new SecureRandom());
    }

    private static SetBackupTargetRequest.Builder at(String address) {
        return SetBackupTargetRequest.newBuilder().setAddress(address);
    }

    private SetBackupTargetResponse set(SetBackupTargetRequest.Builder request) {
        return CurrentActor.as(
                Actor.newBuilder().setName("ann").build(),
                () -> targets(cluster).set(request.build()));
    }

    private BackupTarget stored() {
        return cluster.state().cluster().orElseThrow().getBackupTarget();
    }

    private String secret(String name, String text) {
        var request = CreateSecretRequest.newBuilder();
        request.getSpecBuilder()
                .setData(ByteString.copyFromUtf8(text))
                .getAnnotationsBuilder()
                .setName(name);
        cluster.control.secrets().create(request.build());
        return name;
    }

    @Test
    void aCopyOfTheTargetNeedsNoPasswords() {
        var passwords = set(at("/old")).getPasswords();
        created.putAll(Map.of("/copy/volumes", passwords.getVolumes(), "/copy/state", passwords.getState()));

        assertThat(set(at("/copy")).hasPasswords()).isFalse();
        assertThat(stored().getVolumes().getPassword()).isEqualTo(passwords.getVolumes());
        assertThat(stored().getAddress()).isEqualTo("/copy");
    }

    @Test
    void givesThePasswordsOnceAndShowsNoSecretAfterwards() {
        var passwords = set(at("s3:host/bucket").setCredentials(secret("keys", "AWS_SECRET_ACCESS_KEY=hush")))
                .getPasswords();

        assertThat(created)
                .isEqualTo(Map.of(
                        "s3:host/bucket/volumes",
                        passwords.getVolumes(),
                        "s3:host/bucket/state",
                        passwords.getState()));
        for (var shown : List.of(
                cluster.control.clusters().get(GetClusterRequest.getDefaultInstance()),
                targets(cluster).get(GetBackupTargetRequest.getDefaultInstance()),
                cluster.state().audit().values())) {
            assertThat(shown.toString())
                    .contains("s3:host/bucket")
                    .doesNotContain(passwords.getVolumes(), passwords.getState(), "hush");
        }
    }

    @Test
    void theSameAddressKeepsItsPasswordsAndAnotherGetsNothingOfIt() {
        var passwords = set(at("s3:host/b").setCredentials(secret("old", "AWS_REGION=old")))
                .getPasswords();
        assertThat(set(at("s3:host/b/").setCredentials(secret("new", "AWS_REGION=new")))
                        .hasPasswords())
                .isFalse();
        set(at("s3:host/b"));
        assertThat(stored().getVolumes())
                .isEqualTo(new TargetAddress("s3:host/b").volumes(passwords.getVolumes(), Map.of("AWS_REGION", "new")));

        assertThat(set(at("s3:other/b")).getPasswords().getState()).isNotEmpty().isNotEqualTo(passwords.getState());
        assertThat(stored().getVolumes().getVariablesMap()).isEmpty();
    }

    @Test
    void aTargetWithBackupsNeedsItsPasswordsAndARefusalLeavesNothing() {
        created.put("/b/state", "s");
        assertThatThrownBy(() -> set(at("/b"))).hasMessageStartingWith("there is already a repository at /b/state");
        var passwords = TargetPasswords.newBuilder().setVolumes("v");
        assertThatThrownBy(() -> set(at("/b").setPasswords(passwords.setState("x"))))
                .hasMessageStartingWith("wrong password");
        assertThatThrownBy(() -> set(at("/b").setPasswords(passwords.setState("v"))))
                .hasMessageContaining("must differ");

        assertThat(created).hasSize(1);

        assertThat(set(at("/b").setPasswords(passwords.setState("s"))).hasPasswords())
                .isFalse();
        targets(cluster).remove(RemoveBackupTargetRequest.getDefaultInstance());
        assertThat(cluster.state().cluster().orElseThrow().hasBackupTarget()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "s3:https://h:9000/b,s3:https://h:9000/b/state",
        "rest:http://h:8000,rest:http://h:8000/state",
        "sftp:u@h:,sftp:u@h:state",
        "sftp://u@h:22//p,sftp://u@h:22//p/state",
        "azure:c:,azure:c:/state",
        "b2:b:p,b2:b:p/state",
        "/my disk/,/my disk/state"
    })
    void theRepositoriesAreBelowTheAddress(String address, String state) {
        assertThat(new TargetAddress(address).state("p", Map.of()).getAddress()).isEqualTo(state);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "backups",
                "s3:https://host",
                "https://host/b",
                "rclone:x:y",
                "sftp:-v:/p",
                "rest:https://u:hu/sh@host/",
                "/a\nb"
            })
    void refusesOtherAddressesWithoutQuotingThem(String address) {
        assertThatThrownBy(() -> new TargetAddress(address))
                .isInstanceOf(ControlFailure.class)
                .hasMessageNotContaining("hu/sh");
    }

    @Test
    void readsCredentialsAsPeopleSaveThem() {
        var text = String.join(
                "\r\n",
                "\uFEFFexport AWS_ACCESS_KEY_ID=\"a b\" # mine",
                "",
                "# note",
                " AWS_SECRET_ACCESS_KEY = c/+=#d ",
                "AWS_REGION='e'");
        for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            assertThat(TargetCredentials.parse(ByteString.copyFrom(text, charset)))
                    .isEqualTo(
                            Map.of("AWS_ACCESS_KEY_ID", "a b", "AWS_SECRET_ACCESS_KEY", "c/+=#d", "AWS_REGION", "e"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hush",
                "hush==",
                "RESTIC_PASSWORD_COMMAND=hush",
                "LD_PRELOAD=hush",
                "AWS_SHARED_CREDENTIALS_FILE=hush",
                "AWS_REGION=hush\1x"
            })
    void refusesOtherLinesWithoutQuotingThem(String line) {
        assertThatThrownBy(() -> TargetCredentials.parse(ByteString.copyFromUtf8("\n" + line)))
                .hasMessageStartingWith("line 2 of the credentials")
                .hasMessageNotContaining("hush");
    }
}
