package dev.muster.api;

import static dev.muster.api.ControlCalls.call;
import static dev.muster.rpc.ObjectType.IMAGE;
import static dev.muster.rpc.UserRole.OPERATOR;
import static dev.muster.rpc.UserRole.VIEWER;

import dev.muster.rpc.Call;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.Rule;

/** The calls of the control API about shared images. */
public final class ImageCalls {
    private ImageCalls() {}

    public static Call<FindLayersRequest, FindLayersResponse> findLayers() {
        return call("FindLayers", OPERATOR, IMAGE, FindLayersRequest.parser(), FindLayersResponse.parser());
    }

    public static Call<UploadLayerRequest, UploadLayerResponse> uploadLayer() {
        return call(
                "UploadLayer",
                Rule.of(OPERATOR, "UploadLayer", IMAGE).recording(Recorded.NOTHING),
                UploadLayerRequest.parser(),
                UploadLayerResponse.parser());
    }

    public static Call<ShareImageRequest, ShareImageResponse> shareImage() {
        return call("ShareImage", OPERATOR, IMAGE, ShareImageRequest.parser(), ShareImageResponse.parser());
    }

    public static Call<UnshareImageRequest, UnshareImageResponse> unshareImage() {
        return call("UnshareImage", OPERATOR, IMAGE, UnshareImageRequest.parser(), UnshareImageResponse.parser());
    }

    public static Call<PruneSharedImagesRequest, PruneSharedImagesResponse> pruneSharedImages() {
        return call(
                "PruneSharedImages",
                OPERATOR,
                IMAGE,
                PruneSharedImagesRequest.parser(),
                PruneSharedImagesResponse.parser());
    }

    public static Call<ListSharedImagesRequest, ListSharedImagesResponse> listSharedImages() {
        return call(
                "ListSharedImages", VIEWER, IMAGE, ListSharedImagesRequest.parser(), ListSharedImagesResponse.parser());
    }
}
