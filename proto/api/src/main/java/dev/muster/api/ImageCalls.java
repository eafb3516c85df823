package dev.muster.api;

import dev.muster.rpc.Call;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;

/** The calls of the control API about shared images. */
public final class ImageCalls {
    private ImageCalls() {}

    public static Call<FindLayersRequest, FindLayersResponse> findLayers() {
        return ControlCalls.call(
                "FindLayers",
                UserRole.OPERATOR,
                ObjectType.IMAGE,
                FindLayersRequest.parser(),
                FindLayersResponse.parser());
    }

    public static Call<UploadLayerRequest, UploadLayerResponse> uploadLayer() {
        return ControlCalls.call(
                "UploadLayer",
                Rule.of(UserRole.OPERATOR, "UploadLayer", ObjectType.IMAGE).recording(Recorded.NOTHING),
                UploadLayerRequest.parser(),
                UploadLayerResponse.parser());
    }

    public static Call<ShareImageRequest, ShareImageResponse> shareImage() {
        return ControlCalls.call(
                "ShareImage",
                UserRole.OPERATOR,
                ObjectType.IMAGE,
                ShareImageRequest.parser(),
                ShareImageResponse.parser());
    }

    public static Call<UnshareImageRequest, UnshareImageResponse> unshareImage() {
        return ControlCalls.call(
                "UnshareImage",
                UserRole.OPERATOR,
                ObjectType.IMAGE,
                UnshareImageRequest.parser(),
                UnshareImageResponse.parser());
    }

    public static Call<PruneSharedImagesRequest, PruneSharedImagesResponse> pruneSharedImages() {
        return ControlCalls.call(
                "PruneSharedImages",
                UserRole.OPERATOR,
                ObjectType.IMAGE,
                PruneSharedImagesRequest.parser(),
                PruneSharedImagesResponse.parser());
    }

    public static Call<ListSharedImagesRequest, ListSharedImagesResponse> listSharedImages() {
        return ControlCalls.call(
                "ListSharedImages",
                UserRole.VIEWER,
                ObjectType.IMAGE,
                ListSharedImagesRequest.parser(),
                ListSharedImagesResponse.parser());
    }
}
