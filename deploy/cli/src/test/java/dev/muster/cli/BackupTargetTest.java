package dev.muster.cli;

import static dev.muster.cli.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.SetBackupTargetRequest;
import dev.muster.api.call.StorageCalls;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class BackupTargetTest {
    private static final String PASSWORDS = "passwords { volumes: 'v1' state: 's1' }";

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @Test
    void readsThePasswordsAsItPrintedThem() {
        daemon.on(StorageCalls.setBackupTarget(), PASSWORDS);
        var first = daemon.run("backup target /mnt/b");
        assertThat(first.out()).contains("Volumes password: v1\nState password:   s1\n");
        assertThat(first.err()).contains("same shared directory");

        try (var second = FakeDaemon.start()) {
            second.on(StorageCalls.setBackupTarget(), "");
            assertThat(second.run("backup target /mnt/b --password-stdin", first.out())
                            .out())
                    .isEqualTo("Backups go to /mnt/b.\n");
            assertThat(second.sent(StorageCalls.setBackupTarget()))
                    .isEqualTo(message("address: '/mnt/b' " + PASSWORDS, SetBackupTargetRequest.class));
        }
    }

    @Test
    void readsTwoBareLines() {
        daemon.on(StorageCalls.setBackupTarget(), "");
        assertThat(daemon.run("backup target /b --password-stdin", "v1\n").err())
                .contains("must have two lines");
        daemon.run("backup target /b --password-stdin", "\uFEFFv1\r\ns1\r\n\r\n");
        assertThat(daemon.sent(StorageCalls.setBackupTarget()))
                .isEqualTo(message("address: '/b' " + PASSWORDS, SetBackupTargetRequest.class));
    }

    @Test
    void showsTheLastSuccessesAndFailures() {
        daemon.on(StorageCalls.getBackupTarget(), """
            target { address: '/b' state_sent_at { seconds: 1772362800 }
              prune_failure { at { seconds: 1772362800 } node: 'n1' message: 'full' } }
            """);
        assertThat(daemon.run("backup target").out()).isEqualTo("""
            Address:     /b
            State sent:  About an hour ago
            Pruned:      never; failed About an hour ago on n1: full
            Checked:     never
            """);
    }
}
