package dev.muster.api.call;

import static dev.muster.api.call.ControlCalls.call;
import static dev.muster.rpc.ObjectType.IMAGE;
import static dev.muster.rpc.UserRole.OPERATOR;
import static dev.muster.rpc.UserRole.VIEWER;

import dev.muster.api.FindLayersRequest;
import dev.muster.api.FindLayersResponse;
import dev.muster.api.ListSharedImagesRequest;
import dev.muster.api.ListSharedImagesResponse;
import dev.muster.api.PruneSharedImagesRequest;
import dev.muster.api.PruneSharedImagesResponse;
import dev.muster.api.ShareImageRequest;
import dev.muster.api.ShareImageResponse;
import dev.muster.api.UnshareImageRequest;
import dev.muster.api.UnshareImageResponse;
import dev.muster.api.UploadLayerRequest;
import dev.muster.api.UploadLayerResponse;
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
