package dev.muster.blob;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class BlobTicketsTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("a".repeat(BlobTickets.KEY_BYTES));
    private static final ByteString OTHER_KEY = ByteString.copyFromUtf8("b".repeat(BlobTickets.KEY_BYTES));

    @Test
    void aTicketIsGoodForOneNodeAndOneLayer() {
        var ticket = BlobTickets.issue(KEY, "node1");

        assertThat(BlobTickets.isValid(ticket, KEY, "node1")).isTrue();
        assertThat(BlobTickets.isValid(ticket, KEY, "node2")).as("another node").isFalse();
        assertThat(BlobTickets.isValid(ticket, OTHER_KEY, "node1"))
                .as("another layer")
                .isFalse();
        assertThat(BlobTickets.isValid(ByteString.EMPTY, KEY, "node1"))
                .as("no ticket")
                .isFalse();
    }
}
