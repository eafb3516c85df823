package dev.muster.manager.control.sops;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class AgeKeyTest {
    /** Computed with {@code openssl kdf} and {@code age-keygen -y}. Files in users' repositories depend on these values. */
    @Test
    void theKeyOfASeedAndANameNeverChanges() {
        var key = new AgeKey(ByteString.copyFromUtf8("0123456789abcdef0123456789abcdef"), "shop");

        assertThat(key.publicKey()).isEqualTo("age1c53z5c9yhspy0530jv5vyy3urkpf64fg6cppjk0dn7jc8xelte2q4x2wj9");
    }
}
