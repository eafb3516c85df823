package dev.muster.worker.image.format;

/** An index or a manifest, exactly as it was received; its digest is that of its bytes. */
@SuppressWarnings("ArrayRecordComponent") // never compared, and handed on without copying
public record Document(String mediaType, String digest, byte[] bytes) {}
