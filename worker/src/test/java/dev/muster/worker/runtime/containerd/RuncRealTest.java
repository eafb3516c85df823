package dev.muster.worker.runtime.containerd;

@Tag("kernel")
class RuncRealTest extends ContainerdRuntimeRealTest {
    @Override
    String ociRuntime() {
        return OciRuntime.RUNC;
    }
}
