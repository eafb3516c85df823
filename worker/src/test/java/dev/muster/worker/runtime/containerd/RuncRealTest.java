package dev.muster.worker.runtime.containerd;

import org.junit.jupiter.api.Tag;

@Tag("kernel")
class RuncRealTest extends ContainerdRuntimeRealTest {
    @Override
    String ociRuntime() {
        return OciRuntime.RUNC;
    }
}
